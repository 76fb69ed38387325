// The requests of "Start here", in order. test/cli/tours.test.ts runs them, and checks the responses in recorded.json.

export interface Step {
  /** The key of its response in recorded.json. */
  readonly id: string;
  /** The operation id of its route. */
  readonly route: string;
  /** Backquotes mark code. */
  readonly text: string;
  /** Bash that uses the tokens of setup.ts. All but the first step also use examples/helpers.sh. */
  readonly script: string;
  /** Whether the page hides the response until the reader opens it. */
  readonly isFolded?: true;
}

interface Chapter {
  readonly id: string;
  readonly title: string;
  readonly steps: readonly Step[];
}

const PROPOSE: readonly Step[] = [
  {
    id: 'draft',
    route: 'ProposalController.draft',
    text:
      'The member drafts a protocol that keeps glass from outsiders. Every command needs an `Idempotency-Key` of its ' +
      'own, which you choose. If you send it again with that key, you get the same response, and no second draft. ' +
      'The response comes once the command is durable and in effect. It has the `events`, their `position` in the ' +
      'log and the `id` of the new proposal.',
    script: `curl -sS $URL/proposals -o /tmp/draft.json \\
  -H "Authorization: Bearer $MEMBER" \\
  -H 'Content-Type: application/json' \\
  -H 'Idempotency-Key: my-first-proposal' \\
  -d '{
  "title": "Glass stays here",
  "prose": "We need it for the greenhouses.",
  "measure": {
    "kind": "adopt-protocol",
    "protocol": "glass-stays",
    "clauses": [{
      "kind": "untouchable",
      "id": "glass",
      "materials": ["glass-cullet"],
      "parties": "all-external"
    }]
  }
}'
jq . /tmp/draft.json
proposal=$(jq -r .id /tmp/draft.json)`,
  },
];

const CALL: readonly Step[] = [
  {
    id: 'submit',
    isFolded: true,
    route: 'ProposalController.submit',
    text: 'The member submits her draft.',
    script: 'api $MEMBER POST /proposals/$proposal/submission',
  },
  {
    id: 'admit',
    isFolded: true,
    route: 'ProposalController.admit',
    text: 'A steward admits it. `textRevision` names the text that she read, so that she never admits a newer one by accident.',
    script: `api $STEWARD POST /proposals/$proposal/admission \\
  -d '{"textRevision": 1}'`,
  },
  {
    id: 'freeze',
    isFolded: true,
    route: 'ProposalController.freeze',
    text: 'The steward calls the vote. That freezes the text, the roll of voters and the deadlines.',
    script: `api $STEWARD POST /proposals/$proposal/freeze \\
  -d '{"textRevision": 1}'
frozen=$(last .position)`,
  },
  {
    id: 'proposal',
    route: 'ProposalController.one',
    text: 'Read when the vote opens. A read can lag behind a command, so pass the command’s position as `waitFor`.',
    script: `api $MEMBER GET "/proposals/$proposal?waitFor=$frozen" |
  jq '{key, state, opensAt, closesAt}'
opens=$(last .opensAt) closes=$(last .closesAt)`,
  },
];

const VOTE: readonly Step[] = [
  {
    id: 'open',
    route: 'ClockController.move',
    text: 'Skip ahead to the opening. The operator’s token lasts ten minutes of the service’s clock, so get a new one for each skip.',
    script: `api $(biolithic token --operator) POST /clock \\
  -d '{"to": "'$opens'"}'`,
  },
  {
    id: 'ballot',
    isFolded: true,
    route: 'BallotController.cast',
    text: 'The member votes `yes`, `no` or `abstain`. A later ballot replaces an earlier one.',
    script: `api $MEMBER PUT /proposals/$proposal/ballot \\
  -d '{"choice": "yes"}'`,
  },
  {
    id: 'close',
    route: 'ClockController.move',
    text: 'Skip to the close. The service counts the ballots, and by default enacts a clear result at once.',
    script: `api $(biolithic token --operator) POST /clock \\
  -d '{"to": "'$closes'"}'
closed=$(last .position)`,
  },
  {
    id: 'contest',
    route: 'ProposalController.one',
    text: 'A narrow result can be disputed first, so it is not yet in force. Skip that time too.',
    script: `api $MEMBER GET "/proposals/$proposal?waitFor=$closed" |
  jq '{state, contestableUntil}'
if [ $(last .state) = contestable ]; then
  closed=$(api $(biolithic token --operator) POST /clock \\
    -d "$(last '{to: .contestableUntil}')" | jq .position)
fi`,
  },
  {
    id: 'protocols',
    route: 'ProtocolController.list',
    text:
      'Protocol status: what is in force. In the example town one ballot misses the quorum, but its own protocol ' +
      '`waste-sovereignty` already keeps glass in town.',
    script: `api $MEMBER GET "/protocols?waitFor=$closed" |
  jq '.rows[] | {key, state, clauses}'`,
  },
];

const DEFEND: readonly Step[] = [
  {
    id: 'party',
    isFolded: true,
    route: 'MyPageController.mine',
    text: 'The outsider acts for a company. His own page gives its id.',
    script: `api $OUTSIDER GET /my-page | jq .parties
firm=$(last '.parties[0].party')`,
  },
  {
    id: 'request',
    route: 'RequestController.ask',
    text:
      'He asks for glass on its behalf. That is a siphon attempt: it is refused and put on record, so this refusal ' +
      'has a `position`. Tell refusals apart by `name`.',
    script: `api $OUTSIDER POST /requests \\
  -H "Biolithic-On-Behalf-Of: $firm" -d '{
  "party": "'$firm'",
  "material": "glass-cullet",
  "quantity": {"amount": "500", "unit": "KGM"},
  "purpose": "Resale"
}'
refused=$(last .position)`,
  },
  {
    id: 'refusal',
    isFolded: true,
    route: 'RefusalController.why',
    text: 'That position leads to the clauses, the votes behind them, and what would have been needed.',
    script: 'api $MEMBER GET "/refusals/$refused?waitFor=$refused"',
  },
  {
    id: 'sabotage',
    isFolded: true,
    route: 'SabotageController.report',
    text: 'The member reports sabotage. Her statement is stored encrypted. For a known place, send its id as `site` instead of `newPlace`.',
    script: `api $MEMBER POST /sabotage -d '{
  "newPlace": "North gate",
  "statement": "The lock was cut."
}'`,
  },
];

const WATCH: readonly Step[] = [
  {
    id: 'lots',
    route: 'LotController.list',
    text:
      'Material custody: who owns and who holds each lot. A list has `rows`. If there are more, it also has `next`: ' +
      'pass that as `cursor` to get them.',
    script: `api $MEMBER GET '/lots?material=glass-cullet&limit=1' |
  jq '.rows[] | {key, amount, unit, location, names}'`,
  },
  {
    id: 'series',
    route: 'DashboardsController.series',
    text: 'A year’s stock, ready to chart: twelve months, each with the stock at its end. The example town fills all twelve.',
    script: `api $MEMBER GET \\
  '/series?measure=inStock&material=glass-cullet' |
  jq '.rows[-2:][] | {start, amount, unit}'`,
  },
  {
    id: 'feed',
    route: 'EventsController.follow',
    text:
      'The feed streams Server-Sent Events; `sed` stops at the first. They are named, so `onmessage` gets nothing: ' +
      'use `addEventListener` with the event’s type, or read the lines as the typed program below does.',
    script: `type=defence.siphon-attempted.v1
sed '/^data:/q' <(curl -sN --max-time 20 \\
  "$URL/feed?types=$type&after=$closed" \\
  -H "Authorization: Bearer $MEMBER")`,
  },
];

const REPLAY: readonly Step[] = [
  {
    id: 'past',
    route: 'ProposalController.one',
    text: '`asOf` reads the past, at a position, an instant or a day. This is the proposal before the vote opened.',
    script: `api $MEMBER GET "/proposals/$proposal?asOf=$frozen" |
  jq '{state, outcome}'`,
  },
  {
    id: 'record',
    isFolded: true,
    route: 'RecordController.list',
    text: 'The record lists the events about anything that has an id, newest first.',
    script: 'api $MEMBER GET "/record?about=$proposal&limit=1"',
  },
];

const REBUILD: readonly Step[] = [
  {
    id: 'rebuild',
    route: 'ViewsController.rebuild',
    text:
      'The API calls a projection a view. The operator rebuilds one by replaying the log, while the old one keeps ' +
      'answering. Leave out `views` to rebuild them all.',
    script: `operator=$(biolithic token --operator)
api $operator POST /views/rebuild \\
  -d '{"views": ["protocol-status"]}'`,
  },
  {
    id: 'views',
    route: 'ViewsController.read',
    text: 'Wait until it has finished. The response also lists every view, with its name and how far it has come.',
    script: `while api $operator GET /views |
  jq -e .rebuild.running >/dev/null; do sleep 1; done
last .rebuild`,
  },
  {
    id: 'yesterday',
    route: 'ProposalController.list',
    text:
      'The rebuilt view has its whole history. Read it as of yesterday, by the service’s clock: a simulated one has ' +
      'a date of its own. `/proposals` and `/protocols` read `protocol-status`, and `/lots` reads `material-custody`.',
    script: `yesterday=$(api '' GET /clock | jq -r \\
  '(.now // (now | todate))[:19] + "Z"
  | fromdate - 86400 | todate[:10]')
echo $yesterday
api $MEMBER GET "/proposals?asOf=$yesterday&limit=1" |
  jq '.rows[] | {title, state}'`,
  },
];

export const CHAPTERS: readonly Chapter[] = [
  { id: 'propose', title: 'Propose', steps: PROPOSE },
  { id: 'call', title: 'Call the vote', steps: CALL },
  { id: 'vote', title: 'Vote', steps: VOTE },
  { id: 'defend', title: 'Be refused, and report sabotage', steps: DEFEND },
  { id: 'watch', title: 'Watch custody', steps: WATCH },
  { id: 'replay', title: 'Replay the past', steps: REPLAY },
  { id: 'rebuild', title: 'Rebuild a projection', steps: REBUILD },
];
