package io.fencegate.verification.scenario.real;

import io.fencegate.core.grant.Grant;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Call;

/** An actor's connection to a real gateway. One thread. */
interface GatewayClient extends AutoCloseable {
    /** Opens. @return what the gateway answered */
    Response open(Grant grant);

    /** Writes. @return what the gateway answered */
    Response write(Call call);

    /** Reads. @return what the gateway answered */
    Response read(Call call);

    /** The gateway was killed: what was known of sessions is no more. */
    void onGatewayStopped();

    @Override
    void close();
}
