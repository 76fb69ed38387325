// Refusals on record, and sabotage.
import { strong } from '../../kit/phrase.tsx';
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

export const defence: Words['defence'] = {
  telling: {
    title: 'Sabotage melden',
    link: 'Sabotage melden',
    headline: ['Was haben Sie', 'gesehen?'],
    membersOnly: 'Nur Mitglieder können Sabotage melden. Melden Sie sich an, wenn Sie Mitglied sind.',
    noFacility: 'Es ist noch keine Anlage eingetragen, also lässt sich nichts melden.',
    where: 'Wo?',
    choose: 'Ort wählen',
    what: 'Was ist geschehen?',
    whatHint: 'So, wie Sie es gesehen haben. Mitglieder können es lesen.',
    photo: 'Foto, Film, Tonaufnahme oder Dokument, falls vorhanden',
    act: 'Melden',
    next: 'Andere Mitglieder, die es gesehen haben, können es dann bestätigen.',
  },
  sabotage: 'Sabotage',
  noSabotage: 'Bisher gibt es keine Meldung. Jedes Mitglied kann Beobachtungen melden, auch mit Foto.',
  refused: 'Abgewiesene Anfragen',
  refusedOf: (party) => `Abgewiesene Anfragen von ${party}`,
  noneRefused: 'Keine Anfrage wurde abgewiesen. Hier steht, was ein Protokoll hier behält und wer danach gefragt hat.',
  what: 'Was',
  who: 'Wer gefragt hat',
  byRule: 'Abgewiesen durch',
  when: 'Wann',
  deniedOffers: 'Eigene Angebote, die ein Protokoll gestoppt hat',
  noneDenied: 'Bisher wurde kein Angebot gestoppt.',
  offeredBy: (name, receiver, when) => `Angebot von ${name} an ${receiver}, ${when}`,
  next: {
    title: 'Was jetzt möglich ist',
    ways: 'Eine Sperre hält Material zurück, und ein Aufruf holt alle an den Ort. Jedes Mitglied kann beides beantragen. Ein Wächter kann eine Sperre sofort anordnen.',
    emergency:
      'Wenn es eilt, kann eine Notsitzung binnen Stunden über einen solchen Antrag entscheiden, sobald er zugelassen ist. Wer sie einberufen darf, steht in der Satzung.',
    noEmergency: 'Die Satzung erlaubt keine Notsitzungen. Ein Antrag braucht daher eine gewöhnliche Abstimmung.',
    call: 'Notsitzung einberufen',
  },
  thisWeek: (n, times, isOwn) => [
    'In den letzten sieben Tagen ',
    `${count(n, 'wurde', 'wurden')} `,
    strong(
      `${n === 1 ? 'eine' : times} ${isOwn ? 'Ihrer ' : ''}${isOwn ? 'Anfragen' : count(n, 'Anfrage', 'Anfragen')}`,
    ),
    ' abgewiesen.',
  ],
  ownStopped: (n) =>
    `Protokolle haben in den letzten sieben Tagen ${n === 1 ? 'einen' : n} unserer eigenen Verkäufe oder Angebote gestoppt.`,
  noneThisWeek: ['In den letzten sieben Tagen wurde keine Anfrage von außen abgewiesen.'],
  noneOfYours: ['In den letzten sieben Tagen wurde keine Ihrer Anfragen abgewiesen.'],
  confirmedState: 'Bestätigt',

  refusedTitle: 'Eine abgewiesene Anfrage',
  asked: 'Gefragt',
  staysHere: (stuff) => [strong(`${first(stuff)} bleibt hier`)],
  youAsked: (what, party, isTaken) =>
    isTaken ? `Sie wollten für ${party} übernehmen: ${what}.` : `Sie haben für ${party} gefragt nach: ${what}.`,
  partyAsked: (what, party, isTaken) =>
    isTaken ? `${party} wollte übernehmen: ${what}.` : `${party} hat gefragt nach: ${what}.`,
  keptByVote: 'Die Gemeinschaft hat beschlossen, es zu behalten.',
  lot: 'Den Posten ansehen',
  rule: 'Die Regel:',
  decidedOn: (day, days) =>
    `Beschlossen am ${day}, ${days === 0 ? 'am Tag der Anfrage' : `${days} ${count(days, 'Tag', 'Tage')} vor der Anfrage`}.`,
  checkCount: 'Die Auszählung prüfen',
  instead: 'Wonach Sie fragen können',
  nothingElse: 'Zurzeit ist nichts verfügbar: Nach den geltenden Regeln bleibt alles Material hier.',
  wrongRule: 'Wenn Sie die Regel falsch finden',
  wrongRuleNext: 'Sprechen Sie mit einem Mitglied. Jedes kann eine Ausnahme vorschlagen, und alle stimmen darüber ab.',
  seen: 'Mitglieder können sehen, dass Sie gefragt haben.',
  allOf: (party) => `Alle abgewiesenen Anfragen von ${party}`,

  sabotageAt: (facility) => `Sabotage bei ${facility}`,
  isConfirmed: (facility) => ['Die Sabotage bei ', strong(facility), ' ist bestätigt.'],
  waitsForWitnesses: (facility, missing) => [
    `Sabotage bei ${facility}: `,
    strong(count(missing, 'eine Zeugenaussage', `${spelled(missing)} Zeugenaussagen`)),
    ` ${count(missing, 'fehlt', 'fehlen')} noch.`,
  ],
  happened: (when) => `über den ${when}`,
  evidence: 'Beweise',
  picture: (n) => `Bild ${n}, als Beweis eingereicht`,
  file: (mediaType, kilobytes) =>
    `${{ image: 'Bild', audio: 'Ton', video: 'Film', text: 'Text', application: 'Dokument' }[mediaType.split('/', 1)[0] as 'text'] ?? 'Datei'}, ${kilobytes} kB`,
  unchanged: 'Die unveränderte Datei. Sie kann verraten, wo sie entstanden ist.',
  adding: {
    label: 'Foto, Film, Tonaufnahme oder Dokument nachreichen',
    act: 'Zur Meldung hinzufügen',
    who: 'Wer den Vorfall gemeldet oder bestätigt hat, kann Dateien nachreichen.',
  },
  filedBy: (name, when) => `Eingereicht von ${name}, ${when}`,
  witnesses: 'Wer es bestätigt',
  reported: (when) => `Hat es gemeldet, ${when}`,
  confirms: 'Bestätigt es.',
  missing: (n) => count(n, 'Eine Zeugenaussage fehlt noch', `${first(spelled(n))} Zeugenaussagen fehlen noch`),
  thenConfirmed: 'Dann ist die Meldung bestätigt.',
  didYouSee: 'Haben Sie es auch gesehen?',
  whatYouKnow: 'Was Sie darüber wissen',
  whatYouKnowHint: 'Das können Sie leer lassen. Mitglieder sehen Ihren Namen und was Sie schreiben.',
  corroborate: 'Ich kann es bestätigen',
  noWitness: {
    reporter: 'Sie haben das gemeldet. Bestätigen müssen es andere.',
    witness: 'Sie haben das bestätigt.',
    stranger: 'Mitglieder bestätigen, was sie gesehen haben.',
  },
};
