// Response schemas for the network and the gate check.
import { LEAVING_GROUNDS, type LotLeaving } from '#custody';
import { objectOf, rowOf, withProperties } from '#http';
import { GATE_ANSWERS, type GateCheck } from './gate-check.ts';
import type { Route, StoredMaterial } from './network.queries.ts';
import { networkView } from './network.view.ts';

const route = objectOf<Route>({
  other: { type: 'string', format: 'uuid', description: 'Id of the place at the other end.' },
  loads: { type: 'integer', description: 'How many lots moved between the two places, in either direction.' },
});

const stored = objectOf<StoredMaterial>({
  material: { type: 'string', description: 'The material’s code in the catalogue.' },
  lots: { type: 'integer', description: 'How many lots of it are here.' },
  covered: { type: 'integer', description: 'How many of these lots a standing barrier covers.' },
});

export const networkPlace = withProperties(
  rowOf(networkView.tables.place, {
    key: { format: 'uuid', description: 'The place’s id.' },
    name: 'What people call the place.',
    party: 'Id of the party whose place it is.',
    gate: 'Whether it is marked as a gate.',
    loads: 'How many lots moved between it and other places.',
  }),
  {
    routes: { type: 'array', items: route, description: 'The places that it exchanged loads with, busiest first.' },
    stored: { type: 'array', items: stored, description: 'The materials that are stored here.' },
  },
);

const refusal = objectOf<NonNullable<LotLeaving['refusal']>>({
  name: { type: 'string', description: 'The refusal’s name, for programs to match on.' },
  status: { type: 'integer', description: 'The refusal’s HTTP status code.' },
  reason: { type: 'string', description: 'What happened, in words for people to read.' },
  rule: { type: 'string', description: 'Why it was refused, and what you can do now.' },
  details: { type: 'object', description: 'The specifics of this refusal. The properties depend on its `name`.' },
});

const lotLeaving = objectOf<LotLeaving>({
  lot: { type: 'string', format: 'uuid', description: 'The lot’s id.' },
  ground: {
    enum: LEAVING_GROUNDS,
    description:
      'The reason for the answer. A lot may leave once it is `handed-over` to the outsider. That is possible if it is ' +
      '`free` of restrictions, or `offered` to them. With `depends`, it may be kept from some outsiders: ask again with `to`. ' +
      'With `not-for-sale`, only its custody may pass: make the offer, and ask again.',
  },
  to: { type: ['string', 'null'], description: 'Id of the party that would take it; null for any outsider.' },
  refusal: { ...refusal, type: ['object', 'null'], description: 'The refusal that a handover would get, or null.' },
});

export const gateCheck = objectOf<GateCheck>({
  answer: {
    enum: GATE_ANSWERS,
    description:
      'Whether it may leave now. `not-yet`: nothing forbids it, but it has not been handed over. `wait`: that depends on who is taking it, or on what terms.',
  },
  container: { type: ['string', 'null'], description: 'The container’s id; null if the label is a lot’s.' },
  lots: { type: 'array', items: lotLeaving, description: 'The lot, or each lot in the container.' },
});
