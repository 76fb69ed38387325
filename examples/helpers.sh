# Two bash functions for trying the API. They need curl, jq, and the service's address in URL.
reply=$(mktemp)

# api TOKEN METHOD PATH [CURL OPTIONS] sends a request, and prints the response.
api() {
  # $RANDOM can repeat in subshells, so it would not do as a key.
  local key=$(od -An -N16 -tx1 /dev/urandom | tr -dc 0-9a-f)
  curl -sS -X "$2" "$URL$3" \
    ${1:+-H "Authorization: Bearer $1"} \
    -H 'Content-Type: application/json' \
    -H "Idempotency-Key: $key" \
    "${@:4}" | tee "$reply" | jq .
}

# last FILTER prints a value from the last response, as in: last .id
last() {
  jq -r "$1" "$reply"
}
