// Partner: wer von außen mit der Gemeinschaft zu tun hat, und ihre Anlagen.
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

export const parties: Words['parties'] = {
  title: 'Partner von außen und Anlagen',
  back: 'Alle Partner von außen und Anlagen',
  headline: (n) =>
    n === 0
      ? ['Niemand von außen', 'hat bisher mit uns zu tun.']
      : [
          count(n, 'Ein Partner von außen', `${first(spelled(n))} Partner von außen`),
          `${count(n, 'hat', 'haben')} mit uns zu tun.`,
        ],
  none: 'Auch Käufer, Transporteure und unsere Anlagen können Material haben. Die Verwaltung trägt sie hier ein. Käufer kann auch das Lager eintragen.',
  search: 'Nach Namen suchen',
  outside: 'Von außen',
  own: 'Unsere Anlagen',
  carrier: 'Befördert Material',
  expelled: 'Durch Abstimmung ausgeschlossen',
  nobodyActs: 'Ohne Vertretung',
  act: (names, n) => `Dafür ${count(n, 'handelt', 'handeln')} ${names}`,

  add: 'Eintragen',
  addWhy: 'Der Name ist öffentlich. Käufer brauchen kein Konto: Das Lager kann einen Verkauf an sie eintragen.',
  name: 'Name',
  kind: 'Was ist es?',
  kinds: {
    external: 'Ein Käufer oder sonst jemand von außen',
    carrier: 'Ein Transporteur',
    facility: 'Eine unserer Anlagen',
  },
  enter: 'Eintragen',
  addFacility: {
    title: 'Anlage hinzufügen',
    fields: { name: { label: 'Wie heißt sie?', hint: 'Zum Beispiel: Glasofen' } },
    consequence: 'Sie wird eine eigene Anlage der Gemeinschaft. Ihr Name ist öffentlich.',
    submit: 'Anlage hinzufügen',
  },

  is: { external: 'kommt von außen.', carrier: 'befördert Material.', facility: 'ist eine unserer Anlagen.' },
  since: (day) => `Eingetragen seit ${day}.`,
  standing: {
    retired: 'Versehentlich eingetragen und stillgelegt.',
    allied: 'Durch Abstimmung mit uns verbündet.',
    expelled: 'Durch Abstimmung ausgeschlossen: bekommt nichts mehr und darf nur noch weitergeben, was da ist.',
  },
  formerly: (names) => `Früher: ${names}`,
  retired: 'Versehentlich eingetragen',
  affiliates: 'Verbundene Partner',
  together: 'Wo eine Regel begrenzt, was dieser Partner nehmen darf, zählen diese mit.',
  noAffiliates: 'Keine. Gehört ein anderes Unternehmen dazu, können sich beide die Kontingente teilen.',
  remove: 'Entfernen',
  removeOf: (name) => `${name} als verbundenen Partner entfernen`,
  declare: {
    title: 'Verbundenen Partner hinzufügen',
    fields: { affiliate: { label: 'Wer gehört dazu?' } },
    consequence:
      'Was der verbundene Partner nimmt, zählt zu den Kontingenten dieses Partners. Die Verbindung ist öffentlich.',
    submit: 'Hinzufügen',
  },
  changes: 'Etwas ändern',
  ally: 'Ein Bündnis vorschlagen',
  expel: 'Den Ausschluss vorschlagen',
  mistake: 'Versehentlich eingetragen? Eintrag stilllegen',
  askToCorrect: 'Ist der Name falsch oder der Eintrag ein Versehen? Die Verwaltung kann das berichtigen.',
  rename: {
    title: 'Namen berichtigen',
    fields: { name: { label: 'Der richtige Name' } },
    consequence:
      'Der frühere Name bleibt auf der Seite sichtbar. Nennt ein Protokoll diesen Partner, muss eine zweite Person aus der Verwaltung die Änderung bestätigen.',
    submit: 'Namen speichern',
  },
  proposed: {
    title: (from, to) => `Soll ${from} künftig ${to} heißen?`,
    why: (by) =>
      `${by} hat das vorgeschlagen. Ein Protokoll nennt den Partner, deshalb muss eine zweite Person aus der Verwaltung zustimmen.`,
    act: 'Entscheiden',
    confirm: 'Neuen Namen bestätigen',
    keep: 'Bisherigen Namen behalten',
  },
  retire: {
    title: 'Eintrag stilllegen',
    fields: {},
    consequence:
      'Er verschwindet aus den Auswahllisten, bleibt aber verzeichnet. Das lässt sich nicht rückgängig machen.',
    submit: 'Stilllegen',
  },
  forMembers: 'Wer dafür handelt und was dort liegt, sehen nur Mitglieder.',

  whoActs: 'Wer dafür handelt',
  mayDo: (scope, day) =>
    `Darf ${scope.length > 1 ? 'um Material bitten, es übernehmen und übergeben' : scope.includes('requests') ? 'um Material bitten' : 'Material übernehmen und übergeben'}, bis ${day}`,
  nobodyAsks:
    'Niemand. Deshalb kann niemand in diesem Namen um Material bitten. Einen Verkauf oder eine Schenkung kann das Lager trotzdem eintragen.',
  nobodyRuns: 'Niemand eigens. Dort arbeiten unsere Leute aus dem Lager.',
  may: (name) => `Laden Sie jemanden ein. Was darf die Person für ${name} tun?`,
  scopes: { requests: 'Um Material bitten', transfers: 'Material übernehmen und übergeben' },
  howLong: 'Für wie lange?',
  terms: [(day) => `Drei Monate, bis ${day}`, (day) => `Ein Jahr, bis ${day}`, (day) => `Drei Jahre, bis ${day}`],
  invite: 'Einladung erstellen',
  another: 'Jemand anderen einladen',
  invited: 'Offene Einladungen',
  showAgain: 'Link noch einmal zeigen',
  invitedBy: (name) => `Von ${name}`,
  end: 'Beenden',
  endOf: (name) => `${name} soll nicht mehr dafür handeln`,

  holds: 'Was dort liegt',
  holdsNothing: 'Nichts.',
  lots: 'Jeden Posten ansehen',
  asked: 'Worum gebeten wurde',
  askedNothing: 'Bisher keine Anfragen.',
  askedRefused: 'Alles wurde durch eine Regel abgelehnt.',
  allAsked: 'Alles ansehen, auch was abgelehnt wurde',

  link: {
    title: (party) => ['Laden Sie jemanden ein,', `für ${party} zu handeln.`],
    subject: (party, name) => `Für ${party} handeln bei ${name}`,
    oneUse: (day) => `Der Link gilt für eine Person, bis ${day}. Sie kann sofort handeln.`,
    back: (party) => `Zurück zu ${party}`,
  },
};
