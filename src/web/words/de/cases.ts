// Cases about a handover, a lot or a refusal.
import type { Words } from '../en/index.ts';

const named = (names: string): string => (names === '' ? '' : `: ${names}`);

export const cases: Words['cases'] = {
  title: 'Fälle',
  subjects: {
    handover: (what, to) => `Übergabe von ${what} an ${to}`,
    lot: (number, stuff) => `Posten ${number} (${stuff})`,
    refusal: (what) => `Ablehnung von ${what}`,
  },
  see: { handover: 'Zur Übergabe', lot: 'Zum Posten', refusal: 'Zur Ablehnung' },
  states: {
    open: 'Wartet auf eine Entscheidung',
    upheld: 'Der Beschwerde wurde stattgegeben',
    rejected: 'Beschwerde abgewiesen',
    withdrawn: 'Beschwerde zurückgezogen',
    lapsed: 'Ohne Entscheidung geschlossen',
  },
  broughtBy: (party, day) => `Am ${day} von ${party} eingereicht.`,
  seeCase: 'Zum Fall',
  openOnLot: 'Ein Fall zu diesem Posten wartet auf eine Entscheidung.',
  dispute: {
    question: 'Stimmt etwas nicht?',
    handover: 'Diese Übergabe anfechten',
    latest: 'Letzte Übergabe anfechten',
    lot: 'Fall zu diesem Posten eröffnen',
    refusal: 'Diese Ablehnung anfechten',
    whoCan:
      'Die beteiligten Parteien können einen Fall eröffnen. Für die Gemeinschaft können das Lagerhalter und Verwalter tun.',
  },
  invite: {
    absent: (party) => `${party} hat hier kein Konto.`,
    gives:
      'Wer eingeladen ist, kann die eigenen Übergaben sehen, einen Fall eröffnen, Stellung nehmen und Material anfragen.',
    shared:
      'Privatkunden lassen sich hier nicht einladen, weil sie sonst die Käufe der anderen sähen. Ein Lagerhalter oder Verwalter kann einen Fall eröffnen und wiedergeben, was die Person sagt.',
    stewardsOnly: 'Ein Verwalter kann hier eine Einladung erstellen, damit auch diese Partei gehört wird.',
    act: (party) => `${party} einladen`,
  },
  opening: {
    title: 'Einen Fall eröffnen',
    complaint: 'Was stimmt nicht, und was verlangen Sie?',
    judges: {
      arbiter: (n, day) =>
        `${n === 1 ? 'Eine Schiedsperson wird ausgelost und entscheidet' : `${n} Schiedspersonen werden ausgelost und entscheiden`} bis zum ${day}. Wer beteiligt war, wird nicht ausgelost.`,
      steward: (n, day) =>
        `Es steht keine Schiedsperson zur Verfügung. ${n === 1 ? 'Ein Verwalter wird ausgelost und entscheidet' : `${n} Verwalter werden ausgelost und entscheiden`} bis zum ${day}. Wer beteiligt war, wird nicht ausgelost.`,
    },
    anyway:
      'Sie können ihn trotzdem eröffnen. Dann können beide Seiten Stellung nehmen, und Sie können mit der Akte zu einer Schlichtungsstelle gehen.',
    consequence:
      'Die Gegenseite wird um eine Antwort gebeten. Der Fall bleibt verzeichnet, aber Sie können ihn bis zur Entscheidung zurückziehen.',
    submit: 'Fall eröffnen',
  },
  statement: {
    title: 'Was die Parteien sagen',
    speaksFor: (name, party) => `${name}, für ${party}`,
    awaited: (party) => `${party} hat noch nicht geantwortet.`,
    none: (party) => `${party} hat nicht Stellung genommen.`,
    erased: 'Dieser Text wurde gelöscht.',
    yours: 'Nehmen Sie Stellung',
    more: 'Stellungnahme ergänzen',
    label: 'Ihre Stellungnahme',
    hint: 'Alle Mitglieder und die Gegenseite können das lesen.',
    file: 'Ein Foto oder Dokument, etwa ein Wiegeschein (freiwillig)',
    submit: 'Stellungnahme senden',
    whoCan:
      'Nur die Parteien und wer in der Sache gehandelt hat, können Stellung nehmen. Für die Gemeinschaft sprechen Lagerhalter und Verwalter.',
  },
  bench: {
    title: 'Wer entscheidet',
    drawing: 'Die Auslosung läuft. Laden Sie die Seite gleich neu.',
    drawn: {
      arbiter: (n, names) =>
        `${n === 1 ? 'Eine Schiedsperson wurde' : `${n} Schiedspersonen wurden`} ausgelost${named(names)}.`,
      steward: (n, names) =>
        `Weil keine Schiedsperson zur Verfügung stand, ${n === 1 ? 'wurde ein Verwalter' : `wurden ${n} Verwalter`} ausgelost${named(names)}.`,
    },
    deadline: (deadline) =>
      `Frist: ${deadline}. Ohne Entscheidung wird der Fall dann geschlossen und kann neu eröffnet werden.`,
    waits: (parties, deadline) =>
      `Vor einer Entscheidung wird die Antwort von ${parties} abgewartet. Bleibt sie aus, kann nach dieser Frist entschieden werden: ${deadline}.`,
    nobody: 'Niemand kann diesen Fall entscheiden: Alle Schiedspersonen und Verwalter sind beteiligt.',
    mediator: (deadline) =>
      `Beide Seiten können Stellung nehmen und mit der Akte zu einer Schlichtungsstelle gehen. Der Fall wird geschlossen: ${deadline}.`,
    elect: 'Zuerst eine Schiedsperson vorschlagen',
    askToElect: 'Sie können die Gemeinschaft auch bitten, zuerst eine Schiedsperson zu wählen.',
  },
  opinion: {
    title: 'Sie wurden für diesen Fall ausgelost',
    change: 'Ihr Votum ändern',
    unheard: (parties, deadline) =>
      `Von ${parties} liegt noch keine Antwort vor. Sie können darauf warten. Ihre Frist: ${deadline}.`,
    finding: 'Ist die Beschwerde berechtigt?',
    findings: { upheld: 'Ja, stattgeben', rejected: 'Nein, abweisen' },
    reasons: 'Ihre Gründe',
    hint: 'Sagen Sie, was jetzt geschehen soll. Alle Mitglieder und beide Seiten können das lesen.',
    alone: 'Sie entscheiden allein, Ihr Votum ist also die Entscheidung. Sie ist endgültig.',
    together:
      'Die Entscheidung ist endgültig, sobald sich eine Mehrheit einig ist. Bis dahin können Sie Ihr Votum ändern.',
    submit: 'Votum abgeben',
    unnamed: (n) => `Ausgeloste Person ${n}`,
    gave: {
      upheld: (judge) => `${judge} gibt der Beschwerde statt`,
      rejected: (judge) => `${judge} weist die Beschwerde ab`,
    },
  },
  outcome: {
    title: 'Das Ergebnis',
    upheld: (day) => `Der Beschwerde wurde am ${day} stattgegeben.`,
    rejected: (day) => `Die Beschwerde wurde am ${day} abgewiesen. Es ändert sich nichts.`,
    withdrawn: (day) => `Die Beschwerde wurde am ${day} zurückgezogen.`,
    lapsed: (day) => `Der Fall wurde am ${day} ohne Entscheidung geschlossen. Jede Seite kann ihn neu eröffnen.`,
  },
  remedy: {
    books:
      'Eine Entscheidung ändert die Bücher nicht von selbst. Ein Lagerhalter kann die Menge berichtigen, und jedes Mitglied kann eine andere Abhilfe vorschlagen.',
    rules:
      'Eine Entscheidung setzt keine Regel außer Kraft. Jedes Mitglied kann eine Änderung der Regel oder eine andere Abhilfe vorschlagen.',
    correct: 'Menge berichtigen',
    made: 'Berichtigt:',
    waiting: 'Wartet auf eine zweite Person:',
    rule: (title) => `Zu „${title}“`,
    propose: 'Einen Beschluss vorschlagen',
  },
  withdraw: {
    title: 'Den Fall zurückziehen',
    fields: {},
    consequence: 'Der Fall wird ohne Entscheidung geschlossen. Die Stellungnahmen bleiben verzeichnet.',
    submit: 'Fall zurückziehen',
  },
  list: {
    material: 'Übergaben, Posten und Ablehnungen',
    noCases: 'Es gibt keine Fälle.',
    votes: 'Angefochtene Abstimmungen',
    noVotes: 'Bisher wurde keine Abstimmung angefochten.',
    open: 'Einen Fall eröffnen',
    how: 'Gehen Sie zur Seite der Übergabe, des Postens, der Ablehnung oder der Abstimmung, die Sie anfechten möchten.',
    handovers: 'Ihre letzten Übergaben',
  },
  tasks: {
    drawn: (subject) => `Sie wurden für einen Fall ausgelost: ${subject}.`,
    judge: 'Fall entscheiden',
    opened: (party, subject) => `${party} hat einen Fall eröffnet: ${subject}.`,
    answer: 'Stellung nehmen',
    read: 'Ergebnis lesen',
    recorded: (subject) => `Für Sie eingetragen: ${subject}.`,
    check: 'Übergabe prüfen',
  },
  acts: {
    CaseOpened: 'Einen Fall eröffnet',
    CaseStatementAdded: 'In einem Fall Stellung genommen',
    CaseOpinionGiven: 'Ein Votum zu einem Fall abgegeben',
    CaseWithdrawn: 'Einen Fall zurückgezogen',
  },
  recordSentences: {
    CaseOpened: '{party} hat einen [Fall](/cases/{case}) eröffnet.',
    CaseStatementAdded: '{actor} hat in einem [Fall](/cases/{case}) Stellung genommen.',
    'CaseStatementAdded party': '{party} hat in einem [Fall](/cases/{case}) Stellung genommen.',
    CaseJudgesDrawn: 'Es wurde ausgelost, wer einen [Fall](/cases/{case}) entscheidet.',
    'CaseOpinionGiven finding=upheld': '{judge} hielt die Beschwerde in einem [Fall](/cases/{case}) für berechtigt.',
    'CaseOpinionGiven finding=rejected':
      '{judge} hielt die Beschwerde in einem [Fall](/cases/{case}) für unberechtigt.',
    'CaseRuled finding=upheld':
      'Der Beschwerde in einem [Fall](/cases/{case}) wurde mit {for} zu {against} stattgegeben.',
    'CaseRuled finding=rejected':
      'Die Beschwerde in einem [Fall](/cases/{case}) wurde mit {against} zu {for} abgewiesen.',
    CaseWithdrawn: '{by} hat einen [Fall](/cases/{case}) zurückgezogen.',
    CaseLapsed: 'Ein [Fall](/cases/{case}) wurde ohne Entscheidung geschlossen.',
  },
};
