// What a refusal tells a programmer to use next. Its `rule` cannot say this, because pages show that to everybody.
import type { Charter } from '#community';
import { FILE_KINDS } from '#history/case-files';
import type { Hints, PropertyProblem, RefusedCall } from '#http';
import { findSimilarRoutes } from './similar-routes.ts';

function listAsCode(names: readonly string[], type: 'conjunction' | 'disjunction'): string {
  return new Intl.ListFormat('en-GB', { type }).format(names.map((name) => `\`${name}\``));
}

/** Things that programmers try to create, but that follow from other commands. */
const CONSEQUENCES: readonly (readonly [path: RegExp, hint: string])[] = [
  [
    /\/(siphon[-_]?attempt|attempt|refused[-_]?request)s?\/?$/i,
    'The service records a siphon attempt when it refuses an outsider’s `POST /requests`, and `GET /siphon-attempts` lists those. To report one made at the gate or by phone, use `POST /reported-attempts`.',
  ],
  [
    /\/enact(ment)?\/?$/i,
    'The service enacts a proposal by itself, once it has passed and its timelock has ended. Vote with `PUT /proposals/{proposal}/ballot`, and watch `state` in `GET /proposals/{proposal}`.',
  ],
];

/** `GET /` and My page exist only with the web app. A host may have a `GET /` of its own, so this goes by the id. */
const hasWebApp = ({ routes }: RefusedCall): boolean => routes.some(({ id }) => id === 'LinksController.list');

const explainConsequence = ({ method, path }: RefusedCall): string | undefined =>
  method === 'post' || method === 'put' ? CONSEQUENCES.find(([guess]) => guess.test(path))?.[1] : undefined;

function suggestRoutes(call: RefusedCall): string {
  const similar = findSimilarRoutes(call).map(({ method, path }) => `${method.toUpperCase()} ${path}`);
  if (similar.length > 0) return `Did you mean ${listAsCode(similar, 'disjunction')}?`;
  return hasWebApp(call) ? '`GET /` lists the main routes.' : '`GET /openapi-core.json` describes the main routes.';
}

function suggestMethods({ rejection, path }: RefusedCall): string {
  const allowed = (rejection.details['allowed'] ?? []) as readonly string[];
  const calls = allowed.filter((method) => method !== 'HEAD').map((method) => `${method} ${path}`);
  return `Use ${listAsCode(calls, 'disjunction')}.`;
}

const OTHER_PAGING = /page|offset|skip|next/i;

function suggestFields({ rejection, route, fields }: RefusedCall): string | undefined {
  const problems = (rejection.details['problems'] ?? []) as readonly PropertyProblem[];
  const unknown = problems.filter(({ code, property }) => code === 'whitelistValidation' && !property.includes('.'));
  if (!route || unknown.length === 0) return undefined;
  if (fields.includes('cursor') && unknown.some(({ property }) => OTHER_PAGING.test(property)))
    return 'For the next page, pass the `next` of the last response as `cursor`. `limit` sets the size of a page.';
  return `This route takes ${fields.length > 0 ? listAsCode(fields, 'conjunction') : 'no fields'}.`;
}

function suggestPlaceFields({ fields }: RefusedCall): string {
  const choices = ['facility', 'site', 'newPlace'].filter((name) => fields.includes(name));
  return `Send exactly one of ${listAsCode(choices, 'conjunction')}. \`GET /places\` lists the ids for \`site\`.`;
}

/** What brings a proposal closer to its vote, by its state. */
const NEXT_STEPS: Readonly<Record<string, string>> = {
  draft: 'The proposal is a draft. Next, its proposer submits it with `POST /proposals/{proposal}/submission`.',
  submitted: 'The proposal is not admitted yet. Next, a steward admits it with `POST /proposals/{proposal}/admission`.',
  deliberation: 'The proposal is admitted. Next, a steward calls its vote with `POST /proposals/{proposal}/freeze`.',
};

function describeTokenSource(call: RefusedCall): string {
  if (call.route?.access?.to === 'operator') return 'on the server with `biolithic token --operator --data DIRECTORY`';
  const onServer = 'on the server with `biolithic token NAME --data DIRECTORY`';
  return hasWebApp(call) ? `on My page, under More, or ${onServer}` : onServer;
}

const suggestToken = (call: RefusedCall): string =>
  `Get a token ${describeTokenSource(call)}. Send it as \`Authorization: Bearer TOKEN\`.`;

/** By what was not found. */
const WHERE_TO_LOOK: Readonly<Record<string, string>> = {
  view: '`GET /views` lists the names.',
  'case file': `The kind is ${listAsCode(FILE_KINDS, 'disjunction')}. A vote has its proposal’s id.`,
};

const HINTS: Hints = {
  NoSuchRoute: (call) => explainConsequence(call) ?? suggestRoutes(call),
  MethodNotAllowed: (call) => explainConsequence(call) ?? suggestMethods(call),
  MalformedRequest: suggestFields,
  NeedsOnePlace: suggestPlaceFields,
  WrongPhase: ({ rejection }) => NEXT_STEPS[String(rejection.details['phase'])],
  InstantInFuture: ({ rejection }) =>
    `By the service’s clock, \`asOf\` can be ${String(rejection.details['now'])} at the latest.`,
  TokenRequired: suggestToken,
  InvalidToken: suggestToken,
  OperatorOnly: suggestToken,
  NotLinked: () => 'If you sent the operator’s token, send a person’s instead, from `biolithic token NAME`.',
  NotFound: ({ rejection }) => WHERE_TO_LOOK[String(rejection.details['what'])],
};

const FOUND_IT =
  'There is no community yet. Get a token on the server with `biolithic token --first-founder --data DIRECTORY`, and send it to `POST /community` as `Authorization: Bearer TOKEN`.';
const ACCEPT_THE_CHARTER =
  'Nobody is a member until every founder, the first too, has sent `POST /charter/acceptance`. The others get their tokens from `POST /invitations/{invitation}/acceptance`. `GET /community` lists who has accepted.';

const HAVE_OTHER_CAUSES = ['AccessKeyNotAllowed', 'ForeignOrigin', 'FirstFounderOnly', 'NoFoundersSeat'];

const unlessForOperator = (call: RefusedCall): string =>
  call.route?.access?.to === 'operator' ? suggestToken(call) : FOUND_IT;

/** Until the community is in force, the next step is to found it, whatever else was tried. */
export const HINTS_BY_STATUS: Readonly<Record<Charter['status'], Hints>> = {
  absent: {
    ...HINTS,
    TokenRequired: unlessForOperator,
    InvalidToken: unlessForOperator,
    NotLinked: () => FOUND_IT,
    PersonRequired: () => FOUND_IT,
  },
  forming: {
    ...HINTS,
    CommunityNotInForce: () => ACCEPT_THE_CHARTER,
    403: ({ rejection }) => (HAVE_OTHER_CAUSES.includes(rejection.name) ? undefined : ACCEPT_THE_CHARTER),
  },
  'in-force': HINTS,
};
