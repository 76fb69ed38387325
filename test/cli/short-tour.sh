# From founding to a refused siphon attempt and back in time, on the real clock. It needs curl and jq.
# Run `npm start` with an empty ./data, then run this with bash from the project's root.
# Lines starting with an arrow show the expected output, which tours.test.ts checks.
url=http://127.0.0.1:${BIOLITHIC_PORT:-2147}
newkey() { od -An -N16 -tx1 /dev/urandom | tr -dc 0-9a-f; } # $RANDOM can repeat in subshells
send() { # TOKEN METHOD PATH [BODY]
  curl -s -X $2 "$url$3" ${1:+-H "Authorization: Bearer $1"} ${for:+-H "Biolithic-On-Behalf-Of: $for"} \
    -H "Idempotency-Key: $(newkey)" -H 'Content-Type: application/json' ${4:+-d "$4"}
}
position() { curl -s $url/health/ready | jq .checks.log.position; }
get() { send $zara GET "$1?${2:-waitFor=$(position)}"; }
await() { for _ in {1..300}; do get $1 | jq -e "$2" > /dev/null && return; sleep 0.2; done; }
join() { send '' POST /invitations/$(jq -r .invitation <<< $2)/acceptance "$(jq "{code, name: \"$1\"}" <<< $2)" | jq -r .token; }
events() { jq -r '.name // .events[-1].type'; }

# Three people found a community whose votes last ten seconds.
founded=$(send $(bin/biolithic token --first-founder) POST /community '{"name":"Rivermouth","timeZone":"UTC",
  "language":"en","founderName":"Zara","founders":3,"charterText":"What we reclaim is ours.",
  "rules":{"reading":{"seconds":0},"voting":{"seconds":10}}}')
town=$(jq -r .id <<< $founded) zara=$(jq -r .token <<< $founded)
oren=$(join Oren "$(jq '.invitations[0]' <<< $founded)") iva=$(join Iva "$(jq '.invitations[1]' <<< $founded)")
for who in $zara $oren $iva; do send $who POST /charter/acceptance | events; done | tail -1
#→ CommunityInForce
before=$(position)

# Kaito joins as a keeper, and takes in some copper.
kaito=$(join Kaito "$(send $zara POST /invitations '{}')")
send $zara POST /members/$(get /my-page | jq -r '.waiting.applications[0]')/admission '{"roles":["keeper"]}' > /dev/null
send $kaito POST /materials '{"material":"copper","name":"Copper","productClass":"metal"}' > /dev/null
lot=$(send $kaito POST /lots '{"material":"copper","quantity":{"amount":"120","unit":"KGM"},"method":"weighed",
  "owner":"'$town'","custodian":"'$town'","location":"Yard","provenance":"Old cables","model":"segregated"}' | jq -r .id)

# Oren proposes a protocol, Zara calls the vote, and it passes.
proposal=/proposals/$(send $oren POST /proposals '{"title":"Waste Sovereignty","prose":"Copper stays here.",
  "measure":{"kind":"adopt-protocol","protocol":"waste-sovereignty",
  "clauses":[{"kind":"untouchable","id":"copper","materials":["copper"],"parties":"all-external"}]}}' | jq -r .id)
send $oren POST $proposal/submission > /dev/null
for step in admission freeze; do send $zara POST $proposal/$step '{"textRevision":1}' > /dev/null; done
await $proposal '.state == "voting"'
for who in $zara $oren $iva $kaito; do send $who PUT $proposal/ballot '{"choice":"yes"}' | events; done | uniq
#→ BallotCast
await $proposal '.state == "enacted"'

# A company asks for the copper. That is a siphon attempt: refused, and on record.
firm=$(send $zara POST /parties '{"kind":"external","name":"Meridian"}' | jq -r .id)
agent=$(join Lucan "$(send $zara POST /parties/$firm/invitations "$(jq -n '{scope: ["requests"], until: (now + 86400 | todate)}')")")
for=$firm send $agent POST /requests '{"party":"'$firm'","lot":"'$lot'","purpose":"Resale"}' | events
#→ DeniedByProtocol
get /refused-requests | jq -c '.rows[] | [.names.party, .clauses[0].protocol]'
#→ ["Meridian","waste-sovereignty"]

# Iva reports sabotage.
reactor=$(send $zara POST /parties '{"kind":"facility","name":"Bioreactor"}' | jq -r .id)
send $iva POST /sabotage '{"facility":"'$reactor'","statement":"The feed line was cut.","evidence":[]}' | events
#→ SabotageReported

# Both projections: now, in the past, and rebuilt from the log.
both() { echo $(get /protocols $1 | jq -c '[.rows[].key]') $(get /lots $1 | jq -c '[.rows[] | .material, .amount]'); }
both
#→ ["waste-sovereignty"] ["copper","120"]
both asOf=$before
#→ [] []
bin/biolithic rebuild protocol-status > /dev/null && bin/biolithic rebuild material-custody > /dev/null && both
#→ ["waste-sovereignty"] ["copper","120"]
