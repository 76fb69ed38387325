# A town's first votes, on a simulated clock. Run it with bash from the project's root; it needs curl and jq.
# Lines starting with an arrow show the expected output, which tours.test.ts checks.
export BIOLITHIC_PORT=${BIOLITHIC_PORT:-2148} BIOLITHIC_DATA=${BIOLITHIC_DATA:-$(mktemp -d)}
up() { curl -sf http://127.0.0.1:$BIOLITHIC_PORT/health/ready > /dev/null; }
up || { bin/biolithic start --clock simulated &> /tmp/council.log & trap "kill $!" EXIT; until up; do sleep 1; done; }

newkey() { od -An -N16 -tx1 /dev/urandom | tr -dc 0-9a-f; } # $RANDOM can repeat in subshells
api() { # METHOD PATH [TOKEN [BODY]]
  curl -s "http://127.0.0.1:$BIOLITHIC_PORT$2" -X $1 ${3:+-H "Authorization: Bearer $3"} -H "Idempotency-Key: $(newkey)" \
    -H "Content-Type: ${TYPE:-application/json}" ${4:+--data-binary "$4"}
}
look() { # PATH [TOKEN]: a read that waits for what has just happened
  api GET "$1$([[ $1 = *\?* ]] && echo '&' || echo '?')waitFor=$(api GET /health/ready | jq .checks.log.position)" $2
}
happened() { jq -rc 'if .events then [.events[].type] else "\(.name): \(.detail)" end'; }
later() { api GET /clock | jq -c "{at: (.now[:19] + \"Z\" | fromdate + $1 * 3600 | todate)}" | bin/biolithic play - > /dev/null; } # HOURS
propose() { # BODY: Nils drafts and submits it, and Zara admits it
  local id=$(api POST /proposals $nils "$1" | jq -r .id)
  api POST /proposals/$id/submission $nils > /dev/null; api POST /proposals/$id/admission $zara '{"textRevision":1}' > /dev/null; echo $id
}
vote() { # PROPOSAL NAME:CHOICE …
  local proposal=$1 each who; shift
  for each; do who=${each%%:*}; api PUT /proposals/$proposal/ballot ${!who} '{"choice":"'${each#*:}'"}' | jq -r --arg who $who 'select(.name) | "\($who): \(.name)"'; done
}
outcome() { look /proposals/$1 | jq -c '[.state, .outcome, (.certificate | .yes, .no)]'; }

# Three stewards found the town and import its register.
later $((24 * 365 * 30))
rule() { echo '{"quorum":{"n":1,"d":3},"threshold":{"n":2,"d":3,"strict":false},"floor":{"n":0,"d":1}}'; }
founded=$(api POST /community $(bin/biolithic token --first-founder 2> /dev/null) '{"name":"Ebbing","timeZone":"Europe/London","language":"en","founderName":"Zara","founders":3,
  "charterText":"We decide together.","rules":{"privateDecisions":false,"reading":{"hours":1},"voting":{"days":1},"canvass":{"days":2},"token":{"days":365},"delegation":{"allowed":true},
  "contest":{"ordinary":{"days":2}},"disputes":{"arbiters":1,"ruling":{"days":2}},"timelock":{"ordinary":{"days":3}},
  "veto":{"guardians":1,"grounds":["unlawful"],"window":{"days":2},"override":'$(rule)'},
  "emergency":{"conveners":["steward"],"notice":{"hours":1},"every":{"days":1},"presence":{"n":1,"d":2},"voting":{"hours":1},"decision":'$(rule)',"effect":{"days":7}}}}')
zara=$(jq -r .token <<< $founded)
join() { api POST /invitations/$1/acceptance '' '{"code":"'$2'","name":"'$3'"}' | jq -r .token; }
oren=$(join $(jq -r '.invitations[0] | .invitation, .code' <<< $founded) Oren)
iva=$(join $(jq -r '.invitations[1] | .invitation, .code' <<< $founded) Iva)
for who in $zara $oren $iva; do api POST /charter/acceptance $who | happened; done
#→ ["CharterAccepted"]
#→ ["CharterAccepted"]
#→ ["CharterAccepted","CommunityInForce"]

# An import needs three stewards: Zara uploads it, and the other two confirm.
brought=$(TYPE=text/csv api POST /register/imports $zara 'number,name
1,Nils Lind
2,Mara Ito
3,Pia Ram
4,Kim Ode
')
import=$(jq -r .import <<< $brought)
api POST /register/imports/$import/confirmation $zara | happened
#→ OwnImport: you have already uploaded or confirmed this register
look /register/imports/$import/persons $oren | jq -c '[.rows[].name]'
#→ ["Nils Lind","Mara Ito","Pia Ram","Kim Ode"]
for who in $oren $iva; do api POST /register/imports/$import/confirmation $who | happened; done; later 0
#→ ["ImportSupported"]
#→ ["ImportConfirmed"]

# To vote online, people prove who they are to two stewards.
number() { look "/register/person?number=$1" $zara | jq -r .person; }
identity() { # NUMBER
  local person=$(number $1) claimed
  claimed=$(api POST /persons/$person/relinking/claim '' '{"code":"'$(api POST /persons/$person/relinking $zara | jq -r .code)'"}')
  api POST /persons/$person/relinking/confirmation $oren '{"identity":"'$(jq -r .person <<< $claimed)'"}' > /dev/null
  jq -r .token <<< $claimed
}
nils=$(identity 1) mara=$(identity 2) pia=$(identity 3); later 0
look /my-page $nils | jq -c '[.name, .status]'
#→ ["Nils Lind","member"]

# Votes on people are secret by default. Mara stands for guardian, and Pia for arbiter.
guardian=$(propose '{"title":"Mara as guardian","prose":"She reads everything.","measure":{"kind":"grant-role","person":"'$(number 2)'","role":"guardian"}}')
arbiter=$(propose '{"title":"Pia as arbiter","prose":"She counts well.","measure":{"kind":"grant-role","person":"'$(number 3)'","role":"arbiter"}}')
for each in $guardian $arbiter; do api POST /proposals/$each/freeze $zara '{"textRevision":1}' | happened; done; later 1
#→ ["ProposalFrozen"]
#→ ["ProposalFrozen"]
for each in $guardian $arbiter; do vote $each nils:yes oren:yes iva:no; done
look /proposals/$guardian/ballots $zara | jq -c '[.rows[].choice]'
#→ [null,null,null]
later $((24 * 7)); outcome $guardian
#→ ["enacted","passed",2,1]

# A sealed vote: any two of three trustees can open it after the close.
sealed=$(propose '{"title":"Where we meet","prose":"In the school.","privacy":"sealed","measure":{"kind":"resolution"}}')
as() { BIOLITHIC_CLIENT_TOKEN=${!1} bin/biolithic "${@:2}" 2> /dev/null; } # NAME COMMAND …
trustee() { as $2 trustee $1 $sealed --keys $BIOLITHIC_DATA/keys-of-$2; }
api POST /proposals/$sealed/freeze $zara '{"textRevision":1}' | jq -r .details.fault
#→ say who opens it: the keys of 3 trustees or more, or none ([]) for the service alone
api POST /proposals/$sealed/freeze $zara '{"textRevision":1,"trusteeKeys":["'$(trustee bring iva)'","'$(trustee bring oren)'","'$(trustee bring pia)'"]}' | happened; later 1
#→ ["ProposalFrozen"]
vote $sealed nils:yes
#→ nils: NotSealed
as nils ballot $sealed yes; as mara ballot $sealed yes; as pia ballot $sealed no
later 24; outcome $sealed
#→ ["unsealing",null,null,null]
trustee release iva; trustee release pia; later 0; outcome $sealed
#→ Your key is released.
#→ Your key is released.
#→ ["contestable","passed",2,1]

# A ranked vote, in which Iva delegates to Mara.
option() { echo '{"option":"'$1'","title":"'$1'","prose":"The square is called so.","measure":{"kind":"resolution"}}'; }
ranked=$(propose '{"title":"The square","prose":"What is it called?","measure":{"kind":"choose-one","method":"ranked","options":['"$(option oak),$(option elm),$(option ash)"']}}')
api POST /proposals/$ranked/freeze $zara '{"textRevision":1}' | happened
#→ ["ProposalFrozen"]
api PUT /delegations/proposal.$ranked $iva '{"to":"'$(number 2)'"}' | happened; later 1
#→ ["DelegationGiven"]
vote $ranked 'mara:oak>elm' 'nils:elm>oak>ash' 'pia:oak'
later 24; look /proposals/$ranked | jq -c '[.elected, .certificate.ballots, .certificate.delegation.carried]'
#→ ["oak",4,1]

# A vote with a polling station, then a dispute and a veto.
well=$(propose '{"title":"A well","prose":"In the market place.","measure":{"kind":"resolution"}}')
api POST /proposals/$well/freeze $zara '{"textRevision":1}' | happened
#→ ["ProposalFrozen"]
station=/proposals/$well/stations/town-hall
me() { look /my-page $1 | jq -r .person; }
for steward in $zara $oren; do api PUT $station $steward '{"name":"Town hall","officers":["'$(me $iva)'","'$(me $mara)'"]}' | happened; done; later 1
#→ ["StationProposed"]
#→ ["StationOpened"]
for officer in $iva $mara; do api PUT $station/voters/$(number 4) $officer | happened; done
#→ ["MarkStated"]
#→ ["VoterMarked"]
vote $well nils:no mara:no pia:yes zara:yes; later 24
scan=$(TYPE=text/plain api POST /evidence $iva 'In place of a scan: one paper, yes.' | jq -r .hash)
for officer in $iva $mara; do api PUT $station/batches/1 $officer '{"papers":[{"choice":"yes","papers":1}],"scan":"'$scan'"}' | happened; done
#→ ["BatchEntered"]
#→ ["BatchAgreed"]
api POST /proposals/$well/canvass/closure $oren | happened; later 0; outcome $well
#→ ["CanvassClosed"]
#→ ["contestable","passed",3,2]

# Nils lost by one vote and asks for a recount.
dispute=$(api POST /proposals/$well/disputes $nils '{"irregularity":"miscount","affected":1,"remedy":"recount","reasons":"It was so close."}' | jq -r .id); later 0
look /my-page $pia | jq -c '[.waiting.disputes[].title]'
#→ ["A well"]
api POST /proposals/$well/disputes/$dispute/opinions $pia '{"finding":"upheld","reasons":"It does no harm."}' | happened; later 0
#→ ["OpinionGiven","DisputeRuled"]
look /proposals/$well/disputes/$dispute $nils | jq -c .recount.agrees
#→ true
bin/biolithic recount $well | tail -n 1
#→ The certificate agrees.

# The guardian vetoes it, and the members override her.
later 48
api POST /proposals/$well/veto $mara '{"ground":"unlawful","reasons":"The market place is not ours to dig in."}' | happened
#→ ["VetoCast","ProposalVetoed","OverrideVotingOpened"]
vote $well nils:yes pia:yes zara:yes mara:no; later $((24 * 7)); outcome $well
#→ ["enacted","passed",3,1]

# An emergency session raises a barrier within two hours.
gate=$(propose '{"title":"Nothing leaves","prose":"Lorries stand at the gate.","measure":{"kind":"raise-barrier","scope":{"materials":"all","parties":"all-external"},
  "reasons":"Lorries at the gate.","until":"2099-01-01T00:00:00Z"}}')
from=$(api GET /clock | jq -r '.now[:19] + "Z" | fromdate + 3600 | todate')
session=$(api POST /sessions $zara '{"kind":"emergency","title":"Lorries","place":"The gate","reasons":"They are loading.","beginsAt":"'$from'","proposals":["'$gate'"]}' | jq -r .id); later 1
for who in $zara $oren $iva $nils $mara; do api PUT /sessions/$session/presence $who > /dev/null; done
api POST /sessions/$session/opening $zara | happened
#→ ["SessionOpened"]
api POST /sessions/$session/votes $zara '{"proposal":"'$gate'"}' | happened; later 0
#→ ["ProposalFrozen"]
vote $gate zara:yes oren:yes iva:yes nils:no pia:yes
#→ pia: NotOnRoll
later 1; outcome $gate
#→ ["enacted","passed",3,1]
api POST /sessions/$session/close $zara | happened
#→ ["SessionClosed"]
look /sessions/$session/minutes | grep -o '[0-9]* yes, .* abstentions' | head -1
#→ 3 yes, 1 no, 0 abstentions

# Why does Pia have no ballot there?
look /proposals/$gate/ballot $pia | jq -r .standing
#→ not-present
