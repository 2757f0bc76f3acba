# Replaces the outdated pods of StatefulSets, one at a time, and never while another member is unavailable.
# It evicts them, so the API server also checks each step against the disruption budget.
#
# Arguments: ACCOUNT STATE VALUES STATEFULSET...
#   ACCOUNT  the directory with the service account's token, ca.crt and namespace
#   STATE    a directory, which gets the file "alive" after each round, and "updated" once all pods were current
#   VALUES   only a StatefulSet with this annotation fencegate.io/values is touched
set -u
account=$1 state=$2 values=$3
shift 3
trap 'exit 0' TERM

namespace=$(cat "$account/namespace")
case $KUBERNETES_SERVICE_HOST in
    *:*) server=[$KUBERNETES_SERVICE_HOST]:$KUBERNETES_SERVICE_PORT ;;
    *) server=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT ;;
esac

# Takes a method, a path and a body. Sets $response, and fails unless its status is 2xx. The image has no curl.
request() {
    response=$(printf '%s %s HTTP/1.0\r\nHost: %s\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s' \
        "$1" "$2" "$server" "$(cat "$account/token")" "${#3}" "$3" |
        openssl s_client -quiet -verify_quiet -verify_return_error -CAfile "$account/ca.crt" \
            -verify_ip "$KUBERNETES_SERVICE_HOST" -connect "$server" 2>"$state/errors" | tr -d '\r\n')
    case $response in
        'HTTP/1.'?' 2'*) return 0 ;;
    esac
    reason=$(field message)
    status="$1 $2 failed: ${reason:-$(tr '\n' ' ' <"$state/errors")}"
    return 1
}

# Prints the last value of a number or a string with this name in $response.
field() {
    printf '%s\n' "$response" | sed -n "s|.*\"$1\":\"\\{0,1\\}\\([^\",{}]\\{1,\\}\\).*|\\1|p"
}

is_ready() {
    [ -z "$(field deletionTimestamp)" ] &&
        [ -n "$(printf '%s\n' "$response" | sed -n '/"type":"Ready",[^{}]*"status":"True"/p')" ]
}

# Takes a pod's cluster.members. If their number has changed, ready pods may be only a bare majority of the cluster.
may_lose_pod() {
    [ -z "$1" ] || [ $(($(printf '%s,' "$1" | tr -cd , | wc -c))) = "$replicas" ] ||
        fencegate status --url "fencegate://${1%%,*}" >"$state/errors" 2>&1
}

# Takes the next step for a StatefulSet, and sets $status. Succeeds if all its pods are current and available.
update() {
    request GET "/apis/apps/v1/namespaces/$namespace/statefulsets/$1" '' || return 1
    status="waiting for the StatefulSet to get this release's values"
    [ "$(field fencegate.io/values)" = "$values" ] && [ "$(field generation)" = "$(field observedGeneration)" ] || return 1
    replicas=$(field fencegate.io/replicas) available=$(field availableReplicas) revision=$(field updateRevision)
    status="all pods are current"
    if [ "$(field updatedReplicas)" = "$replicas" ]; then
        [ "$available" = "$replicas" ]
        return
    fi

    # The next pod is the one that is not ready, if it is outdated. With all ready, it is the last outdated one.
    unready= next= ordinal=0
    while [ "$ordinal" -lt "$replicas" ]; do
        pod=$1-$ordinal ordinal=$((ordinal + 1))
        request GET "/api/v1/namespaces/$namespace/pods/$pod" '' || return 1
        is_ready || unready="$unready $pod"
        if [ "$(field controller-revision-hash)" != "$revision" ] && [ -z "$(field deletionTimestamp)" ]; then
            case $unready in
                '' | " $pod")
                    next=$pod version=$(field resourceVersion)
                    members=$(printf '%s\n' "$response" | sed -n 's|.*"FENCEGATE_CLUSTER_MEMBERS","value":"\([^"]*\).*|\1|p')
                    ;;
            esac
        fi
    done
    status="waiting for pods to become available:${unready:- all are ready}"
    [ -n "$next" ] || return 1
    [ "$unready" = " $next" ] || { [ -z "$unready" ] && [ "$available" = "$replicas" ]; } || return 1
    status="the number of pods has changed; waiting for fencegate server resize, and for a healthy fencegate status"
    [ -n "$unready" ] || may_lose_pod "$members" || return 1

    request POST "/api/v1/namespaces/$namespace/pods/$next/eviction" \
        "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"$next\"},\"deleteOptions\":{\"preconditions\":{\"resourceVersion\":\"$version\"}}}" &&
        status="replacing $next"
    return 1
}

reported=
while :; do
    report= pause=10
    for name; do
        update "$name" || pause=2
        report="$report$name: $status
"
    done
    [ "$report" = "$reported" ] || printf %s "$report"
    reported=$report
    [ $pause = 2 ] || : >"$state/updated"
    : >"$state/alive"
    sleep $pause &
    wait $!
done
