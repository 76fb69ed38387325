// Model protocols for new communities. They name no material or party, so they work with an empty catalogue.
import type { Clause, ProtocolOrigin } from '#community';
import { contentHash } from '#kernel';
import { translatable, type Language } from '#messages';
import { FORMAT, type ProtocolFile } from './protocol-file.ts';

const wordsIn = translatable('modelProtocols', {
  'waste-sovereignty': {
    title: 'Waste Sovereignty',
    prose:
      'What we reclaim stays under our control. Nobody from outside may buy it or hold it unless we vote to allow that.',
  },
  'two-pairs-of-eyes': {
    title: 'Two Pairs of Eyes',
    prose:
      'A second member confirms every handover. That catches mistakes early, and protects each of us from pressure and suspicion.',
  },
  'no-hoarding': {
    title: 'No Hoarding',
    prose:
      'We reclaim material so that it gets used. Whoever has kept a lot for too long gets no more of that material until they pass it on.',
  },
});

interface Model {
  readonly protocol: keyof ReturnType<typeof wordsIn>;
  readonly clause: Clause;
}

const MODELS: readonly Model[] = [
  {
    protocol: 'waste-sovereignty',
    clause: { kind: 'untouchable', id: 'kept-here', materials: 'all', parties: 'all-external', exceptions: [] },
  },
  {
    protocol: 'two-pairs-of-eyes',
    clause: { kind: 'two-person', id: 'two-people', materials: 'all', second: 'member' },
  },
  {
    protocol: 'no-hoarding',
    clause: { kind: 'dwell', id: 'not-too-long', materials: 'all', longest: { days: 90 } },
  },
];

/** Used as the community's name in the origin of a model protocol. */
const AUTHOR = 'Biolithic model protocols';

export const isModel = ({ community }: ProtocolOrigin): boolean => community === AUTHOR;

export const listModelProtocols = (language: Language): readonly ProtocolFile[] =>
  MODELS.map(({ protocol, clause }) => {
    const { title, prose } = wordsIn(language)[protocol];
    const text = { title, prose, clauses: [clause] };
    const source = { community: AUTHOR, protocol, textHash: contentHash(text) };
    return { format: FORMAT, source, ...text, materials: [], parties: [] };
  });
