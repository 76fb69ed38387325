// Rules travel between towns: ours goes upriver, and one of theirs comes back as a draft.
import { MEMBERS } from './cast.ts';
import type { Script } from './script.ts';

const THEIR_DEPOT = '00000000-0000-4000-8000-000000000001';
const READER = MEMBERS[45]?.name as string;

const source = {
  community: 'Alder Weir',
  protocol: 'metal-moves-on',
  textHash: '5d1c0f7be2a94c36a8e07d51f3b9c2e48a6f10d7c5b3e9a2f4d8067c1be35a90',
  address: 'https://alder-weir.example/protocols/metal-moves-on/share',
};
const words = {
  title: 'Store metal for two months at most',
  prose: 'A heap of metal draws thieves. Pass it on within two months.',
};
const clause = { kind: 'dwell', id: 'not-too-long', longest: { days: 60 } };

export function rulesTravel(s: Script): void {
  s.send(undefined, 'GET /protocols/waste-sovereignty/file', undefined, {
    answer: { title: 'Waste Sovereignty' },
    tell: 'Alder Weir, a town upriver, takes a copy of Waste Sovereignty, and sends one of its own rules in return.',
  });
  const file = {
    format: 'biolithic-protocol/1',
    source,
    ...words,
    clauses: [{ ...clause, materials: ['red-metal'], exceptions: [THEIR_DEPOT] }],
    materials: [{ material: 'red-metal', name: 'Red metal' }],
    parties: [{ party: THEIR_DEPOT, kind: 'facility' }],
  };
  const clauses = [{ ...clause, materials: ['copper-scrap'], exceptions: ['{biovivarium}'] }];
  const draft = { ...words, measure: { kind: 'adopt-protocol', protocol: source.protocol, clauses, origin: source } };
  const matches = {
    materials: [{ theirs: 'red-metal', ours: 'copper-scrap' }],
    parties: [{ theirs: THEIR_DEPOT, ours: '{biovivarium}' }],
  };
  s.send(READER, 'POST /adoption/matches', { file, ...matches }, { answer: { draft: words, leftOut: [] } });
  s.send(READER, 'POST /proposals', draft, { save: { 'metal-moves-on': 'id' } });
  s.send(READER, 'GET /proposals/{metal-moves-on}/preview', undefined, {
    answer: { protocol: source.protocol },
    tell: 'Their red metal is our copper. A member drafts the rule, and looks at whom it would have refused here.',
  });
}
