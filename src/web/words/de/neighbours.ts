// Texts for neighbouring communities.
import type { Words } from '../en/index.ts';

export const neighbours: Words['neighbours'] = {
  title: 'Nachbarn',
  about: 'Die Gemeinschaften, denen wir im Biolithic-Netzwerk folgen. Wir sind Zeugen ihrer Aufzeichnungen.',
  none: 'Wir haben noch keine Nachbarn.',
  communities: 'Gemeinschaften',
  rules: {
    title: 'Neueste Regeln der Nachbarn',
    none: 'Bei keinem Nachbarn ist bisher eine Regel in Kraft.',
    adopt: 'Bei uns übernehmen',
    whoCan: 'Jedes Mitglied kann beantragen, eine dieser Regeln bei uns zu übernehmen.',
  },
  stories: {
    title: 'Neueste Geschichten der Nachbarn',
    none: 'Wir haben noch keine Geschichten gefunden. Wir sehen stündlich nach.',
  },
  standing: {
    intact: 'Wir haben keine Änderungen an früheren Aufzeichnungen gefunden.',
    unchecked: 'Wir haben die Aufzeichnungen noch nicht geprüft.',
    changed: (day) => `Am ${day} haben wir festgestellt, dass sich frühere Aufzeichnungen geändert haben.`,
  },
  troubles: {
    silent: (since) => `Keine Antwort seit ${since}. Die Neuigkeiten können veraltet sein.`,
    nonsense: (since) => `Seit ${since} können wir die Antworten nicht lesen. Die Neuigkeiten können veraltet sein.`,
    'other-key': (since) =>
      `Seit ${since} verwendet diese Adresse einen anderen Schlüssel, daher können wir die Aufzeichnungen nicht prüfen. Fragen Sie nach, was passiert ist.`,
  },
  breaches: {
    rewritten: {
      title: (name) => `${name} hat den eigenen Verlauf umgeschrieben`,
      text: (day, entries) =>
        `Die Gemeinschaft hatte ${entries} Einträge signiert. Am ${day} zeigte sie uns Aufzeichnungen, die nicht dazu passen. Das kann auch nach dem Einspielen einer alten Sicherung geschehen. Fragen Sie nach, was passiert ist.`,
    },
    shortened: {
      title: (name) => `${name} hat einen Teil des eigenen Verlaufs verloren`,
      text: (day, entries) =>
        `Die Gemeinschaft hatte ${entries} Einträge signiert. Am ${day} fehlten einige davon, wie nach dem Einspielen einer alten Sicherung. Fragen Sie nach, was passiert ist.`,
    },
  },
  look: 'Belege ansehen',
  witness: {
    title: 'So prüfen wir die Aufzeichnungen',
    how: 'Jede Stunde lassen wir uns beweisen, dass nur Einträge hinzugekommen sind. Jeden Tag bewahren wir einen signierten Prüfpunkt auf, sofern es neue Einträge gibt.',
    kept: (day, entries) => `Prüfpunkt vom ${day}: ${entries} Einträge`,
    before: 'Der zuvor signierte Prüfpunkt',
    after: 'Der danach signierte Prüfpunkt',
    key: 'Öffentlicher Schlüssel',
    compare:
      'Um sicherzugehen, wer das ist, vergleichen Sie ihn mit dem Schlüssel in den Sitzungsprotokollen der Gemeinschaft.',
    removed: 'Diese Gemeinschaft ist kein Nachbar mehr.',
  },
  add: {
    title: 'Nachbarn hinzufügen',
    label: 'Webadresse der Gemeinschaft',
    hint: 'Sie muss ebenfalls Biolithic verwenden. Ein Link zu einer ihrer Seiten genügt.',
    consequence: 'Alle können sehen, wer unsere Nachbarn sind und was wir in deren Aufzeichnungen finden.',
    submit: 'Als Nachbarn hinzufügen',
    whoCan: 'Verwalter können Nachbarn hinzufügen und entfernen.',
  },
  remove: {
    title: 'Diesen Nachbarn entfernen',
    fields: {},
    consequence:
      'Wir zeigen seine Neuigkeiten nicht mehr und prüfen seine Aufzeichnungen nicht mehr. Was wir bezeugt haben, bleibt festgehalten.',
    submit: 'Nachbarn entfernen',
  },
  acts: { NeighbourAdded: 'Nachbarn hinzugefügt', NeighbourRemoved: 'Nachbarn entfernt' },
  recordSentences: {
    NeighbourAdded: '{actor} hat {name} ({address}) als [Nachbarn](/neighbours/{neighbour}) hinzugefügt.',
    NeighbourRemoved: '{actor} hat {name} als [Nachbarn](/neighbours/{neighbour}) entfernt.',
    'NeighbourHistoryChanged breach=shortened':
      'Unser [Nachbar](/neighbours/{neighbour}) {name} hat einen Teil seines Verlaufs verloren.',
    NeighbourHistoryChanged: 'Unser [Nachbar](/neighbours/{neighbour}) {name} hat seinen Verlauf umgeschrieben.',
    'NeighbourMissed trouble=other-key':
      'Die Adresse unseres [Nachbarn](/neighbours/{neighbour}) {name} verwendete erstmals einen anderen Schlüssel.',
    NeighbourMissed: 'Wir konnten bei unserem [Nachbarn](/neighbours/{neighbour}) {name} nichts abrufen.',
    NeighbourReachedAgain: 'Unser [Nachbar](/neighbours/{neighbour}) {name} hat wieder geantwortet.',
  },
};
