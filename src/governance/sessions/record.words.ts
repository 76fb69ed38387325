// The wording of agendas and minutes, in each language.
import type { NoticeLanguage, Outcome } from '#community';
import type { MinutedEvent } from './minutes.ts';

type Counted<Type extends MinutedEvent['type']> = Extract<MinutedEvent, { type: Type }>['data'];

export interface PaperWords {
  readonly agenda: string;
  readonly minutes: string;
  readonly session: string;
  readonly emergency: string;
  readonly why: string;
  /** A proposal that the reader may not see. */
  readonly unseen: string;
  readonly proposal: string;
  readonly text: string;
  readonly position: string;
  readonly of: string;
  readonly by: string;
  readonly begins: string;
  readonly ends: string;
  readonly convened: string;
  readonly opened: string;
  readonly closed: string;
  readonly stillOpen: string;
  readonly presence: string;
  readonly present: (persons: number) => string;
  readonly tellers: string;
  readonly noted: string;
  readonly handled: string;
  readonly emptyAgenda: string;
  readonly emptyMinutes: string;
  readonly nothing: string;
  readonly outcome: Readonly<Record<Outcome, string>>;
  readonly counts: {
    readonly election: (ballots: number, abstain: number, elected: string | undefined) => string;
    readonly plain: (yes: number, no: number, abstain: number) => string;
    readonly hands: (counts: string, present: number) => string;
    readonly none: string;
  };
  /** A phrase for each type of event in the minutes. */
  readonly done: {
    readonly [Type in Exclude<MinutedEvent['type'], 'ProposalCertified'>]: (data: Counted<Type>) => string;
  } & { readonly ProposalCertified: (outcome: string, counts: string, roll: number) => string };
}

const ENGLISH: PaperWords = {
  agenda: 'Agenda',
  minutes: 'Minutes',
  session: 'Session',
  emergency: 'Emergency session',
  why: 'Why',
  unseen: 'A proposal that is not public yet',
  proposal: 'proposal',
  text: 'text',
  position: 'position',
  of: 'of',
  by: 'by',
  begins: 'Begins',
  ends: 'Ends at the latest',
  convened: 'Convened',
  opened: 'Opened',
  closed: 'Closed',
  stillOpen: 'It is still open.',
  presence: 'Present',
  present: (persons) => (persons === 1 ? '1 person was present' : `${persons} persons were present`),
  tellers: 'Tellers',
  noted: 'What came of it',
  handled: 'Handled',
  emptyAgenda: 'Nothing is on it yet.',
  emptyMinutes: 'Nothing was on it.',
  nothing: 'Nothing was decided.',
  outcome: {
    passed: 'passed',
    NoQuorum: 'failed, as too few took part',
    NotApproved: 'not approved',
    Tied: 'tied, so nothing changes',
    Unopened: 'void, as its ballots were not opened in time',
  },
  counts: {
    election: (ballots, abstain, elected = 'nothing') =>
      `${ballots} ballots, ${abstain} abstentions; elected: ${elected}`,
    plain: (yes, no, abstain) => `${yes} yes, ${no} no, ${abstain} abstentions`,
    hands: (counts, present) => `by a show of hands: ${counts}; ${present} present`,
    none: 'nothing was counted',
  },
  done: {
    ProposalAdmitted: () => 'Admitted',
    ProposalFrozen: ({ emergency }) => (emergency ? 'Put to the vote of those present' : 'Text fixed, vote set'),
    ProposalReturned: ({ reason, present, eligible }) =>
      ({
        TooFewPresent: `Not voted on: ${present} of ${eligible} were present, too few`,
        NotOpenedInTime: 'Not voted on: it was not opened in time',
        NotCounted: 'Back in deliberation: no show of hands was counted',
        NotPassed: 'Back in deliberation',
      })[reason],
    VotingExtended: ({ reason }) =>
      reason === 'Outage'
        ? 'The vote goes on, as people could not vote for a time'
        : 'The vote goes on, as it turned shortly before its close',
    ProposalCertified: (outcome, counts, roll) => `Result: ${outcome} (${counts}; ${roll} on the roll)`,
    ProposalEnacted: () => 'Enacted',
    EnactmentFailed: ({ cause }) => `Passed, and could not be carried out: ${cause}`,
    ProposalSuperseded: () => 'Passed, and nothing was left to be done',
    ProposalExpired: () => 'Given up: it was not enacted in time',
    ProposalNeedsRebase: () => 'Passed, and needs another text: what it changes had changed',
  },
};

const GERMAN: PaperWords = {
  agenda: 'Tagesordnung',
  minutes: 'Niederschrift',
  session: 'Sitzung',
  emergency: 'Notsitzung',
  why: 'Grund',
  unseen: 'Ein Antrag, der noch nicht öffentlich ist',
  proposal: 'Antrag',
  text: 'Fassung',
  position: 'Position',
  of: 'von',
  by: 'durch',
  begins: 'Beginn',
  ends: 'Ende spätestens',
  convened: 'Einberufen',
  opened: 'Eröffnet',
  closed: 'Geschlossen',
  stillOpen: 'Sie dauert noch an.',
  presence: 'Anwesend',
  present: (persons) => (persons === 1 ? '1 Person war anwesend' : `${persons} Personen waren anwesend`),
  tellers: 'Gezählt von',
  noted: 'Ergebnisse',
  handled: 'Behandelt',
  emptyAgenda: 'Es steht noch nichts darauf.',
  emptyMinutes: 'Es stand nichts darauf.',
  nothing: 'Es wurde nichts entschieden.',
  outcome: {
    passed: 'angenommen',
    NoQuorum: 'gescheitert, da sich zu wenige beteiligt haben',
    NotApproved: 'abgelehnt',
    Tied: 'Gleichstand, es bleibt, wie es ist',
    Unopened: 'ohne Ergebnis, da die Stimmen nicht rechtzeitig geöffnet wurden',
  },
  counts: {
    election: (ballots, abstain, elected = 'nichts') =>
      `${ballots} Stimmen, ${abstain} Enthaltungen; gewählt: ${elected}`,
    plain: (yes, no, abstain) => `${yes} Ja, ${no} Nein, ${abstain} Enthaltungen`,
    hands: (counts, present) => `per Handzeichen: ${counts}; ${present} anwesend`,
    none: 'es wurde nichts gezählt',
  },
  done: {
    ProposalAdmitted: () => 'Zugelassen',
    ProposalFrozen: ({ emergency }) =>
      emergency ? 'Den Anwesenden zur Abstimmung gestellt' : 'Text festgeschrieben, Abstimmung angesetzt',
    ProposalReturned: ({ reason, present, eligible }) =>
      ({
        TooFewPresent: `Nicht abgestimmt: ${present} von ${eligible} waren anwesend, zu wenige`,
        NotOpenedInTime: 'Nicht abgestimmt: nicht rechtzeitig eröffnet',
        NotCounted: 'Wieder in Beratung: Es wurden keine Handzeichen gezählt',
        NotPassed: 'Wieder in Beratung',
      })[reason],
    VotingExtended: ({ reason }) =>
      reason === 'Outage'
        ? 'Die Abstimmung geht weiter, da zeitweise niemand abstimmen konnte'
        : 'Die Abstimmung geht weiter, da sie kurz vor Schluss gekippt ist',
    ProposalCertified: (outcome, counts, roll) => `Ergebnis: ${outcome} (${counts}; ${roll} Stimmberechtigte)`,
    ProposalEnacted: () => 'In Kraft gesetzt',
    EnactmentFailed: ({ cause }) => `Angenommen, und nicht ausführbar: ${cause}`,
    ProposalSuperseded: () => 'Angenommen, und es war nichts mehr zu tun',
    ProposalExpired: () => 'Aufgegeben: nicht rechtzeitig in Kraft gesetzt',
    ProposalNeedsRebase: () => 'Angenommen, und braucht einen neuen Text: Was der Antrag ändert, hatte sich geändert',
  },
};

const portugueseAbstentions = (n: number): string => (n === 1 ? '1 abstenção' : `${n} abstenções`);

const PORTUGUESE: PaperWords = {
  agenda: 'Ordem de trabalhos',
  minutes: 'Ata',
  session: 'Sessão',
  emergency: 'Sessão de emergência',
  why: 'Motivo',
  unseen: 'Uma proposta que ainda não é pública',
  proposal: 'proposta',
  text: 'versão',
  position: 'entrada',
  of: 'de',
  by: 'por',
  begins: 'Início',
  ends: 'Termina, o mais tardar',
  convened: 'Convocada',
  opened: 'Aberta',
  closed: 'Encerrada',
  stillOpen: 'Ainda está a decorrer.',
  presence: 'Presenças',
  present: (persons) => (persons === 1 ? 'Esteve presente 1 pessoa' : `Estiveram presentes ${persons} pessoas`),
  tellers: 'Escrutinadores',
  noted: 'Conclusões',
  handled: 'Propostas tratadas',
  emptyAgenda: 'Ainda não tem pontos.',
  emptyMinutes: 'Não tinha pontos.',
  nothing: 'Nada foi decidido.',
  outcome: {
    passed: 'aprovada',
    NoQuorum: 'não aprovada, por falta de quórum',
    NotApproved: 'rejeitada',
    Tied: 'empate, pelo que nada muda',
    Unopened: 'sem efeito, porque os votos não foram abertos a tempo',
  },
  counts: {
    election: (ballots, abstain, elected = 'nenhuma') =>
      `${ballots} ${ballots === 1 ? 'voto' : 'votos'}, ${portugueseAbstentions(abstain)}; opção escolhida: ${elected}`,
    plain: (yes, no, abstain) => `${yes} a favor, ${no} contra, ${portugueseAbstentions(abstain)}`,
    hands: (counts, present) => `por braço no ar: ${counts}; ${present === 1 ? '1 presente' : `${present} presentes`}`,
    none: 'não houve contagem',
  },
  done: {
    ProposalAdmitted: () => 'Admitida',
    ProposalFrozen: ({ emergency }) => (emergency ? 'Posta à votação dos presentes' : 'Texto fixado, votação marcada'),
    ProposalReturned: ({ reason, present, eligible }) =>
      ({
        TooFewPresent: `Não votada: presenças insuficientes, ${present} em ${eligible}`,
        NotOpenedInTime: 'Não votada: a votação não abriu a tempo',
        NotCounted: 'De novo em discussão: não houve contagem de braços no ar',
        NotPassed: 'De novo em discussão',
      })[reason],
    VotingExtended: ({ reason }) =>
      `Votação prolongada: ${reason === 'Outage' ? 'não foi possível votar durante algum tempo' : 'o resultado inverteu-se perto do fim'}`,
    ProposalCertified: (outcome, counts, roll) => `Resultado: ${outcome} (${counts}; ${roll} no caderno eleitoral)`,
    ProposalEnacted: () => 'Entrou em vigor',
    EnactmentFailed: ({ cause }) => `Aprovada, mas não pôde ser executada: ${cause}`,
    ProposalSuperseded: () => 'Aprovada, mas já nada havia a executar',
    ProposalExpired: () => 'Expirou: não entrou em vigor a tempo',
    ProposalNeedsRebase: () => 'Aprovada, mas precisa de novo texto: aquilo que altera mudou entretanto',
  },
};

export const PAPER_WORDS: Readonly<Record<NoticeLanguage, PaperWords>> = { en: ENGLISH, de: GERMAN, pt: PORTUGUESE };
