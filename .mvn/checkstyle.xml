<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="Checker">
    <property name="severity" value="error"/>
    <module name="FileTabCharacter"/>
    <module name="NewlineAtEndOfFile"/>
    <module name="RegexpSingleline">
        <property name="format" value="\b(FIXME|XXX)\b"/>
        <property name="message" value="No FIXME in the tree: mend it or file an issue."/>
    </module>
    <module name="RegexpSingleline">
        <property name="format" value="TODO"/>
        <property name="message" value="No TODO in the tree: mend it or file an issue."/>
    </module>
    <module name="RegexpSingleline">
        <property name="format" value="^\s*[\w.\[\]()]*(?:[pP]ublication|[iI]ngress|[sS]ession|[rR]ing\w*|[cC]luster|[qQ]ueue)(?:\(\))?\.(?:offer|tryClaim|tryOffer)\([^;]*;\s*$"/>
        <property name="message" value="The result of an offer is ignored: say what happens when it refuses."/>
    </module>
    <module name="RegexpSingleline">
        <property name="format" value="printStackTrace\("/>
        <property name="message" value="No stack trace on the terminal."/>
    </module>
    <module name="RegexpSingleline">
        <property name="id" value="blockTags"/>
        <property name="format" value="^\s*(/\*\*|\*) .*[^{ *] @(return|param|throws) "/>
        <property name="message" value="Javadoc ignores a block tag in mid-line: start a line with it."/>
    </module>
    <module name="SuppressionSingleFilter">
        <!-- The rule applies to the shipped sources. -->
        <property name="id" value="blockTags"/>
        <property name="files" value="[/\\]src[/\\]test[/\\]|[/\\]io[/\\]fencegate[/\\](benchmarks|harness|verification)[/\\]"/>
    </module>
    <module name="TreeWalker">
        <module name="MethodLength">
            <property name="max" value="60"/>
        </module>
        <module name="ParameterNumber">
            <property name="id" value="parameters"/>
            <property name="max" value="7"/>
            <property name="ignoreOverriddenMethods" value="true"/>
            <property name="tokens" value="METHOD_DEF, CTOR_DEF"/>
        </module>
        <module name="SuppressionXpathSingleFilter">
            <!-- A callback, onX, may take as many values as its message has: up to 9. -->
            <property name="id" value="parameters"/>
            <property name="query" value="//METHOD_DEF[./IDENT[starts-with(@text, 'on')]] | //METHOD_DEF[./IDENT[starts-with(@text, 'on')]]//*"/>
        </module>
        <module name="SuppressionXpathSingleFilter">
            <!-- A record that gains a component keeps its released constructor, also with up to 9 parameters. -->
            <property name="id" value="parameters"/>
            <property name="query" value="//RECORD_DEF[./IDENT[@text='ClientConfig' or @text='GatewayConfig' or @text='ProxyConfig']]/OBJBLOCK/CTOR_DEF/IDENT"/>
        </module>
        <module name="ParameterNumber">
            <property name="id" value="parametersOfCallbacks"/>
            <property name="max" value="9"/>
            <property name="tokens" value="METHOD_DEF, CTOR_DEF"/>
        </module>
        <module name="RecordComponentNumber">
            <property name="max" value="12"/>
        </module>
        <module name="AvoidStarImport"/>
        <module name="UnusedImports"/>
        <module name="MissingSwitchDefault"/>
        <module name="OneTopLevelClass"/>
        <module name="OuterTypeFilename"/>
        <module name="EqualsHashCode"/>
        <module name="EmptyCatchBlock">
            <property name="exceptionVariableName" value="expected|ignored"/>
        </module>
        <module name="MissingOverride"/>
        <module name="ModifierOrder"/>
        <module name="NeedBraces"/>
        <module name="FinalClass"/>
        <module name="HideUtilityClassConstructor"/>
        <module name="TypeName"/>
        <module name="IllegalType">
            <property name="illegalClassNames" value="java.util.Vector,java.util.Hashtable"/>
        </module>
        <module name="MatchXpath">
            <property name="query" value="//CLASS_DEF/IDENT[ends-with(@text, 'Manager') or ends-with(@text, 'Util') or ends-with(@text, 'Utils') or ends-with(@text, 'Helper') or ends-with(@text, 'Impl')]"/>
            <message key="matchxpath.match" value="No Manager, Util, Helper or Impl: say what the class is."/>
        </module>
        <module name="MissingJavadocType">
            <property name="scope" value="package"/>
        </module>
    </module>
</module>
