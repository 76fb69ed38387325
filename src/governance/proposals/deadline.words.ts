// The calendar's wording for deadlines, in each language.
import { pickNoticeLanguage, type NoticeLanguage, type Outcome } from '#community';
import type { Instant } from '#kernel';
import { PAPER_WORDS } from '../sessions/record.words.ts';

type Said = readonly [summary: string, description: string];

/** The wording for each kind of deadline. Some take one detail to show besides the title. */
interface Due {
  readonly opens: () => Said;
  readonly closes: (outcome?: string) => Said;
  readonly 'latest-close': () => Said;
  readonly 'unsealing-ends': () => Said;
  readonly 'canvass-ends': () => Said;
  readonly 'contest-ends': () => Said;
  readonly 'veto-ends': () => Said;
  readonly 'timelock-ends': () => Said;
  readonly ballot: () => Said;
  readonly 'protocol-ends': (protocol?: string) => Said;
  readonly session: (place?: string) => Said;
  readonly emergency: (place?: string) => Said;
  readonly 'barrier-ends': (ifRatified?: string) => Said;
  readonly 'rally-ends': (ifRatified?: string) => Said;
  readonly 'offer-lapses': (lot?: string) => Said;
}

export interface Deadline {
  /** Unique in the community, and unchanged when the deadline moves. */
  readonly id: string;
  readonly at: Instant;
  readonly what: keyof Due;
  readonly title: string;
  readonly fact?: string;
  readonly isCalledOff?: boolean;
  /** The path of the page with the details. */
  readonly path: string;
  /** The log position of the last change to its subject. */
  readonly since: number;
}

const holds = (ifRatified?: string): string =>
  ifRatified === undefined
    ? 'By itself, unless a vote decides otherwise.'
    : `Decided in an emergency: if an ordinary vote ratifies it until then, it holds until ${ifRatified}.`;

const ENGLISH: Due = {
  opens: () => ['Reading ends, vote opens', 'Until then there is time to read; from then on ballots are taken.'],
  closes: (outcome) => [
    'Vote closes',
    outcome === undefined ? 'Ballots are taken until then.' : `The outcome: ${outcome}.`,
  ],
  'latest-close': () => [
    'Latest close, if it turns late',
    'A swing shortly before the close extends the vote to this, once.',
  ],
  'unsealing-ends': () => ['Sealed ballots are opened', 'Until then its trustees release their keys.'],
  'canvass-ends': () => ['Canvass ends', 'Until then papers are counted, and claims to a place on the roll decided.'],
  'contest-ends': () => ['Contest ends', 'Until then the vote can be disputed, and enactment waits.'],
  'veto-ends': () => ['Veto window ends', 'Until then guardians may stop what has passed.'],
  'timelock-ends': () => ['Timelock ends', 'What has passed is enacted then.'],
  ballot: () => ['Your ballot is awaited', 'You have not voted yet.'],
  'protocol-ends': (protocol = '') => [
    'Protocol ends',
    `${protocol} binds nobody from then on, unless it is renewed by a vote.`,
  ],
  session: (place = '') => ['Session', place],
  emergency: (place = '') => ['Emergency session', place],
  'barrier-ends': (ifRatified) => ['Barrier ends', holds(ifRatified)],
  'rally-ends': (ifRatified) => ['Rally ends', holds(ifRatified)],
  'offer-lapses': (lot = '') => ['Offer lapses', `Lot ${lot} waits to be accepted or declined.`],
};

const germanHolds = (ifRatified?: string): string =>
  ifRatified === undefined
    ? 'Von selbst, wenn keine Abstimmung anders entscheidet.'
    : `In einer Notsitzung entschieden: Bestätigt es bis dahin eine ordentliche Abstimmung, so gilt es bis ${ifRatified}.`;

const GERMAN: Due = {
  opens: () => ['Lesezeit endet, Abstimmung beginnt', 'Bis dahin ist Zeit zum Lesen; von da an wird abgestimmt.'],
  closes: (outcome) => [
    'Abstimmung endet',
    outcome === undefined ? 'Bis dahin wird abgestimmt.' : `Das Ergebnis: ${outcome}.`,
  ],
  'latest-close': () => [
    'Spätestes Ende, falls es spät kippt',
    'Kippt die Abstimmung kurz vor Schluss, so geht sie bis dahin weiter, einmal.',
  ],
  'unsealing-ends': () => [
    'Versiegelte Stimmen werden geöffnet',
    'Bis dahin geben die, die sie verwahren, ihre Schlüssel heraus.',
  ],
  'canvass-ends': () => [
    'Auszählung endet',
    'Bis dahin werden Stimmzettel gezählt, und es wird entschieden, wer noch stimmberechtigt war.',
  ],
  'contest-ends': () => [
    'Anfechtungsfrist endet',
    'Bis dahin kann die Abstimmung angefochten werden, und nichts tritt in Kraft.',
  ],
  'veto-ends': () => ['Vetofrist endet', 'Bis dahin können Wächter anhalten, was angenommen ist.'],
  'timelock-ends': () => ['Wartefrist endet', 'Was angenommen ist, tritt dann in Kraft.'],
  ballot: () => ['Ihre Stimme fehlt noch', 'Sie haben noch nicht abgestimmt.'],
  'protocol-ends': (protocol = '') => [
    'Protokoll endet',
    `${protocol} bindet von da an niemanden mehr, wenn keine Abstimmung es erneuert.`,
  ],
  session: (place = '') => ['Sitzung', place],
  emergency: (place = '') => ['Notsitzung', place],
  'barrier-ends': (ifRatified) => ['Sperre endet', germanHolds(ifRatified)],
  'rally-ends': (ifRatified) => ['Aufruf endet', germanHolds(ifRatified)],
  'offer-lapses': (lot = '') => [
    'Angebot verfällt',
    `Posten ${lot} wartet darauf, angenommen oder abgelehnt zu werden.`,
  ],
};

const portugueseHolds = (ifRatified?: string): string =>
  ifRatified === undefined
    ? 'Termina automaticamente, salvo votação em contrário.'
    : `Decisão de emergência: se for ratificada a tempo em votação ordinária, vigora até ${ifRatified}.`;

const PORTUGUESE: Due = {
  opens: () => ['Abre a votação', 'Termina o período de leitura e começa a votação.'],
  closes: (outcome) => [
    'Encerra a votação',
    outcome === undefined ? 'Pode votar até esta hora.' : `Resultado: ${outcome}.`,
  ],
  'latest-close': () => [
    'Fim de um eventual prolongamento',
    'Uma reviravolta perto do fim prolonga a votação até esta hora, uma só vez.',
  ],
  'unsealing-ends': () => ['Abertura dos votos selados', 'Os depositários entregam as chaves até esta hora.'],
  'canvass-ends': () => [
    'Fim do apuramento',
    'Até lá, contam-se os boletins e decidem-se as reclamações sobre o caderno eleitoral.',
  ],
  'contest-ends': () => [
    'Fim do prazo de impugnação',
    'Até lá, a votação pode ser impugnada e a decisão não entra em vigor.',
  ],
  'veto-ends': () => ['Fim do prazo de veto', 'Até lá, os guardiões podem vetar o que foi aprovado.'],
  'timelock-ends': () => ['Fim do período de espera', 'O que foi aprovado entra em vigor.'],
  ballot: () => ['Falta o seu voto', 'Ainda não votou.'],
  'protocol-ends': (protocol = '') => [
    'Fim do protocolo',
    `${protocol} deixa de vigorar, salvo renovação por votação.`,
  ],
  session: (place = '') => ['Sessão', place],
  emergency: (place = '') => ['Sessão de emergência', place],
  'barrier-ends': (ifRatified) => ['Fim da barreira', portugueseHolds(ifRatified)],
  'rally-ends': (ifRatified) => ['Fim da mobilização', portugueseHolds(ifRatified)],
  'offer-lapses': (lot = '') => ['A oferta caduca', `Falta aceitar ou recusar o lote ${lot}.`],
};

const DUE: Readonly<Record<NoticeLanguage, Due>> = { en: ENGLISH, de: GERMAN, pt: PORTUGUESE };

const BEGINNINGS: readonly (keyof Due)[] = ['opens', 'session', 'emergency'];

/**
 * Turns deadlines into calendar entries, in the community's language or else in English. `site` is the service's public
 * URL.
 */
export function calendarEntries(
  deadlines: readonly Deadline[],
  { community, language }: { readonly community: string; readonly language: string },
  site: string,
) {
  const written = pickNoticeLanguage(language);
  return deadlines.map(({ id, at, what, title, fact, path, since, isCalledOff = false }) => {
    const [summary, description] = DUE[written][what](
      what === 'closes' && fact !== undefined ? PAPER_WORDS[written].outcome[fact as Outcome] : fact,
    );
    const isEnd = !BEGINNINGS.includes(what);
    return {
      uid: `${id}@${community}`,
      at,
      isEnd,
      isCalledOff,
      summary: `${summary}: ${title}`,
      description,
      url: site + path,
      since,
    };
  });
}
