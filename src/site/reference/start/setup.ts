// How a newcomer gets a service and three tokens. Tests run these scripts as they stand.

export interface Setup {
  /** Starts the service, in another terminal. */
  readonly start: string;
  /** Where that keeps its data. */
  readonly data: string;
  /** Sets MEMBER, STEWARD and OUTSIDER. */
  readonly script: string;
}

export const SHELL_FUNCTIONS = `export URL=http://127.0.0.1:\${BIOLITHIC_PORT:-2147} PATH=$PWD/bin:$PWD/node_modules/.bin:$PATH
reply=$(mktemp)
newkey() { od -An -N16 -tx1 /dev/urandom | tr -dc 0-9a-f; } # $RANDOM can repeat in subshells
api() { # TOKEN METHOD PATH [CURL OPTIONS]
  curl -sS -X "$2" "$URL$3" \${1:+-H "Authorization: Bearer $1"} -H 'Content-Type: application/json' \\
    -H "Idempotency-Key: $(newkey)" "\${@:4}" | tee "$reply" | jq .
}
last() { jq -r "$1" "$reply"; } # a value from the last response`;

export const EXAMPLE_TOWN: Setup = {
  start: 'npm start -- --example',
  data: '$PWD/data-example',
  script: `export MEMBER=$(biolithic token Rosa Quispe)
export STEWARD=$(biolithic token Zara Telos)
export OUTSIDER=$(biolithic token Lucan Vane)`,
};

export const NEW_COMMUNITY: Setup = {
  start: 'npm start -- --clock simulated --data /tmp/rivermouth',
  data: '/tmp/rivermouth',
  script: `join() { api '' POST /invitations/$2/acceptance -d '{"name": "'$1'", "code": "'$3'"}'; }

# Three founders accept the charter. Each becomes a steward and a keeper.
api $(biolithic token --first-founder) POST /community -d '{"name": "Rivermouth",
  "timeZone": "UTC", "language": "en", "charterText": "What we reclaim is ours.",
  "founderName": "Zara", "founders": 3, "foundersAreKeepers": true}'
export STEWARD=$(last .token)
town=$(last .id) third=$(last '.invitations[1] | .invitation, .code')
join Rosa $(last '.invitations[0] | .invitation, .code')
export MEMBER=$(last .token)
join Oren $third
for founder in $STEWARD $MEMBER $(last .token); do api $founder POST /charter/acceptance; done

# Rosa takes in some glass.
api $MEMBER POST /materials -d '{"material": "glass-cullet", "name": "Glass cullet", "productClass": "glass"}'
api $MEMBER POST /lots -d '{"material": "glass-cullet", "quantity": {"amount": "4960", "unit": "KGM"},
  "method": "weighed", "owner": "'$town'", "custodian": "'$town'",
  "location": "Yard", "provenance": "Bottle banks", "model": "segregated"}'

# Zara registers a company, and invites Lucan to act for it.
api $STEWARD POST /parties -d '{"kind": "external", "name": "Meridian"}'
api $STEWARD POST /parties/$(last .id)/invitations \\
  -d "$(last '{scope: ["requests"], until: "\\(.time[:4] | tonumber + 1)-12-31T00:00:00Z"}')"
join Lucan $(last '.invitation, .code')
export OUTSIDER=$(last .token)`,
};
