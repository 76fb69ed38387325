// What protocols and measures say. Lists come in as they are to be read.
import type { Words } from '../en/index.ts';

export const clauses: Words['clauses'] = {
  roles: {
    member: 'Mitglied',
    steward: 'Verwaltung',
    guardian: 'Wächter',
    keeper: 'Lagerhalter',
    auditor: 'Prüfer',
    arbiter: 'Schiedsperson',
    chronicler: 'Chronist',
  },
  anyMaterial: 'Material jeder Art',
  untouchable: (materials, except) =>
    `Niemand von außen darf ${materials} bekommen, weder als Eigentum noch in Verwahrung${except === '' ? '' : `, ausgenommen ${except}`}.`,
  untouchableFor: (parties, materials) =>
    `Für ${parties} gilt: kein Zugriff auf ${materials}, weder als Eigentum noch in Verwahrung.`,
  freesProducts: 'Daraus hergestellte Erzeugnisse sind ausgenommen.',
  inherited: (inputs) => `Die Regel gilt auch hier, weil dieses Material aus ${inputs} hergestellt wurde.`,
  carriers: (parties) => `Befördern dürfen es ${parties}.`,
  quota: (party, amount, time) => `${party}: höchstens ${amount} innerhalb von ${time}.`,
  mandate: (party, protocol) => `${party} ist ausgenommen, solange „${protocol}“ gilt.`,
  keepers: (roles, materials) => `${materials}: übernehmen darf das nur, wer dieses Amt hat: ${roles}.`,
  twoPerson: (materials, role) =>
    `Niemand gibt ${materials} allein weiter: Eine zweite Person muss es bestätigen (${role}).`,
  dwell: (materials, time) => `Niemand behält ${materials} länger als ${time}.`,
  allocation: (materials, time, shares) =>
    `Was innerhalb von ${time} an ${materials} hereinkommt, wird aufgeteilt: ${shares}. Sonst bekommt niemand etwas.`,
  share: (to, share) => `${share} an ${to}`,
  closes: (attempts, within, materials, lasting) =>
    `Wer innerhalb von ${within} ${attempts}-mal abgelehnt wird, bekommt ${lasting} lang kein Material dieser Art: ${materials}.`,
  hands: (materials, roles) =>
    `Solange eine Sperre ${materials} festhält, darf es nur übernehmen, wer dieses Amt hat: ${roles}.`,
  reporting: (materials, time, report) => `Wer ${materials} hat oder bekommt, berichtet alle ${time}: ${report}.`,
  exempt: (parties) => `Das gilt nicht für ${parties}.`,
  overdue: 'Wer mit einem Bericht in Verzug ist, bekommt nichts mehr, bis er vorliegt.',
  measure: {
    repeal: (title) => `„${title}“ wird aufgehoben und bindet niemanden mehr.`,
    term: (day) => `Die Amtszeit endet am ${day}.`,
    expelMember: (person) => `${person} ist nicht mehr Mitglied.`,
    register: {
      external: (party) => `${party} kommt als außenstehende Partei ins Verzeichnis.`,
      carrier: (party) => `${party} kommt als Frachtführer ins Verzeichnis.`,
      facility: (party) => `${party} kommt als eigene Anlage ins Verzeichnis.`,
    },
    ally: (party) => `${party} wird zum Verbündeten.`,
    expelParty: (party) => `${party} wird ausgeschlossen.`,
    barrier: (until, materials, parties) =>
      `Bis ${until} verhindert eine Sperre, dass ${materials} an ${parties ?? 'Außenstehende'} geht.`,
    transit: {
      finish: 'Was ein Frachtführer schon geladen hat, darf noch zugestellt werden.',
      return: 'Was ein Frachtführer schon geladen hat, muss zurückkommen.',
    },
    lift: (title) => (title ? `Die Sperre „${title}“ wird aufgehoben.` : 'Eine Sperre wird aufgehoben.'),
    rally: (place, until, purpose) => `Alle werden gerufen (${place}, bis ${until}): ${purpose}`,
    ratifySuspension: (protocol, until) => `Eine Bestimmung von „${protocol}“ bleibt bis ${until} ausgesetzt.`,
    ratifyEmergency: (title) => `Der Notbeschluss${title ? ` „${title}“` : ''} bleibt in Kraft.`,
    ends: (day) => `Es endet von selbst am ${day}.`,
  },
};
