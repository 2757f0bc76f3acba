package com.example;

import io.fencegate.client.connection.FencegateConnection;

/** Makes one fenced write to the servers that FENCEGATE_URL names. */
public final class Writer {
    private Writer() {}

    public static void main(final String[] args) throws Exception {
        try (var gate = FencegateConnection.connect();
                var held = gate.lock("orders").acquire()) {
            held.write("hello".getBytes());
            System.out.println("wrote with token " + held.token() + " from " + FencegateConnection.class.getModule());
        }
    }
}
