# Founds the tutorial's community, and sets the tokens STEWARD, MEMBER and OUTSIDER.
# Source it in bash, after defining `api` and `last` as docs/tutorial.md does.
join() { api '' POST /invitations/$2/acceptance -d '{"name": "'$1'", "code": "'$3'"}'; }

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
api $STEWARD POST /parties/$(last .id)/invitations \
  -d "$(last '{scope: ["requests"], until: "\(.time[:4] | tonumber + 1)-12-31T00:00:00Z"}')"
join Lucan $(last '.invitation, .code')
export OUTSIDER=$(last .token)
