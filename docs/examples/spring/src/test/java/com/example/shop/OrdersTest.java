package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.spring.test.AutoConfigureFencegate;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** A test against an embedded Fencegate. */
@SpringBootTest
@AutoConfigureFencegate
class OrdersTest {
    @Test
    void eachChangeHasAHigherToken(@Autowired Orders orders) throws Exception {
        assertTrue(orders.ship("order-1") < orders.ship("order-1"));
    }
}
