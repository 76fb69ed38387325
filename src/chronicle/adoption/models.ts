// Model protocols for new communities. They name no material or party, so they work with an empty catalogue.
import type { Clause, NoticeLanguage, ProtocolOrigin } from '#community';
import { contentHash } from '#kernel';
import { FORMAT, type ProtocolFile } from './protocol-file.ts';

interface Model {
  readonly protocol: string;
  readonly clause: Clause;
  readonly words: Readonly<Record<NoticeLanguage, readonly [title: string, prose: string]>>;
}

const MODELS: readonly Model[] = [
  {
    protocol: 'waste-sovereignty',
    clause: { kind: 'untouchable', id: 'kept-here', materials: 'all', parties: 'all-external', exceptions: [] },
    words: {
      en: [
        'Waste Sovereignty',
        'What we reclaim stays under our control. Nobody from outside may buy it or hold it unless we vote to allow that.',
      ],
      de: [
        'Abfallsouveränität',
        'Was wir zurückgewinnen, bleibt in unserer Hand. Niemand von außen darf es kaufen oder verwahren, solange wir das nicht per Abstimmung erlauben.',
      ],
      pt: [
        'Soberania sobre os resíduos',
        'O que recuperamos fica sob o nosso controlo. Ninguém de fora o pode comprar ou guardar sem que o autorizemos por votação.',
      ],
    },
  },
  {
    protocol: 'two-pairs-of-eyes',
    clause: { kind: 'two-person', id: 'two-people', materials: 'all', second: 'member' },
    words: {
      en: [
        'Two Pairs of Eyes',
        'A second member confirms every handover. That catches mistakes early, and protects each of us from pressure and suspicion.',
      ],
      de: [
        'Vier-Augen-Prinzip',
        'Ein zweites Mitglied bestätigt jede Übergabe. So fallen Fehler früh auf, und wir alle sind vor Druck und Verdacht geschützt.',
      ],
      pt: [
        'Dois pares de olhos',
        'Um segundo membro confirma cada entrega. Assim, os erros são detetados cedo e todos ficamos protegidos de pressões e suspeitas.',
      ],
    },
  },
  {
    protocol: 'no-hoarding',
    clause: { kind: 'dwell', id: 'not-too-long', materials: 'all', longest: { days: 90 } },
    words: {
      en: [
        'No Hoarding',
        'We reclaim material so that it gets used. Whoever has kept a lot for too long gets no more of that material until they pass it on.',
      ],
      de: [
        'Nichts horten',
        'Wir gewinnen Material zurück, damit es genutzt wird. Wer einen Posten zu lange behält, bekommt erst nach der Weitergabe mehr von diesem Material.',
      ],
      pt: [
        'Não açambarcar',
        'Recuperamos material para que seja usado. Quem guardar um lote demasiado tempo só recebe mais desse material depois de o entregar.',
      ],
    },
  },
];

/** Used as the community's name in the origin of a model protocol. */
const AUTHOR = 'Biolithic model protocols';

export const isModel = ({ community }: ProtocolOrigin): boolean => community === AUTHOR;

export const modelProtocols = (language: NoticeLanguage): readonly ProtocolFile[] =>
  MODELS.map(({ protocol, clause, words }) => {
    const [title, prose] = words[language];
    const text = { title, prose, clauses: [clause] };
    const source = { community: AUTHOR, protocol, textHash: contentHash(text) };
    return { format: FORMAT, source, ...text, materials: [], parties: [] };
  });
