# Founds the tutorial's community in an empty service, and prints the commands that set three tokens:
#   eval "$(bash examples/found-rivermouth.sh)"
# It needs the service's address in URL, its data directory in BIOLITHIC_DATA, and `biolithic` on the path.
set -eo pipefail
source "$(dirname "$0")/helpers.sh"
trap 'rm "$reply"' EXIT

# Prints nothing, unless the request is refused: then the script stops.
post() { # TOKEN PATH [BODY]
  api "$1" POST "$2" ${3:+-d "$3"} > /dev/null
  if [[ $(last .type) = urn:biolithic:* ]]; then
    last . >&2
    exit 1
  fi
}
accept() { # NAME INVITATION CODE
  post '' /invitations/$2/acceptance '{"name": "'$1'", "code": "'$3'"}'
}

# Three founders accept the charter. Each becomes a steward and a keeper.
first=$(biolithic token --first-founder)
post $first /community '{"name": "Rivermouth",
  "timeZone": "UTC", "language": "en", "charterText": "What we reclaim is ours.",
  "founderName": "Zara", "founders": 3, "foundersAreKeepers": true}'
zara=$(last .token)
town=$(last .id)
second=$(last '.invitations[0] | .invitation, .code')
third=$(last '.invitations[1] | .invitation, .code')
accept Rosa $second
rosa=$(last .token)
accept Oren $third
oren=$(last .token)
for founder in $zara $rosa $oren; do post $founder /charter/acceptance; done

# Rosa takes in some glass.
post $rosa /materials '{"material": "glass-cullet", "name": "Glass cullet", "productClass": "glass"}'
post $rosa /lots '{"material": "glass-cullet", "quantity": {"amount": "4960", "unit": "KGM"},
  "method": "weighed", "owner": "'$town'", "custodian": "'$town'",
  "location": "Yard", "provenance": "Bottle banks", "model": "segregated"}'

# Zara registers a company, and invites Lucan to act for it.
post $zara /parties '{"kind": "external", "name": "Meridian"}'
post $zara /parties/$(last .id)/invitations \
  "$(last '{scope: ["requests"], until: "\(.time[:4] | tonumber + 1)-12-31T00:00:00Z"}')"
accept Lucan $(last '.invitation, .code')
lucan=$(last .token)

echo "export MEMBER=$rosa STEWARD=$zara OUTSIDER=$lucan"
echo 'Rivermouth is founded.' >&2
