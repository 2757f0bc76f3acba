<?xml version="1.0" encoding="UTF-8"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="orders" id="1" version="0" byteOrder="littleEndian">
    <types>
        <composite name="messageHeader">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <enum name="Side" encodingType="uint8">
            <validValue name="BUY">0</validValue>
            <validValue name="SELL">1</validValue>
        </enum>
    </types>

    <sbe:message name="NewOrder" id="1" description="A limit order">
        <field name="id" id="1" type="int64" description="The message's number in the feed, which also names the order"/>
        <field name="price" id="2" type="int32" description="In ticks"/>
        <field name="quantity" id="3" type="int32"/>
        <field name="side" id="4" type="Side"/>
    </sbe:message>

    <sbe:message name="CancelOrder" id="2" description="Removes what is left of an order">
        <field name="id" id="1" type="int64" description="The message's number in the feed"/>
        <field name="orderId" id="2" type="int64"/>
    </sbe:message>
</sbe:messageSchema>
