// Lots, offers, requests.
import { strong } from '../../kit/phrase.tsx';
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

export const materials: Words['materials'] = {
  title: 'Material',
  whom: ({ is, name }) => ({ us: 'uns allen', you: 'Ihnen', other: name })[is],
  who: ({ is, name }) => ({ us: 'Wir alle', you: 'Sie', other: name })[is],
  quoted: (text) => `„${text}“`,
  stuff: (name) => name,
  of: (amount, stuff) => `${amount} ${stuff}`,
  number: (number) => `Posten ${number}`,
  lots: (_, shown) => `${shown} Posten`,
  severalLoads: 'mehrere Ladungen',

  stock: {
    has: { us: () => 'Wir haben ', you: () => 'Ihr Eigentum, bei Ihnen oder Ihnen angeboten: ' },
    noneLeft: ['Wir haben ', strong('nichts mehr.')],
    booked: 'In den Büchern: ',
    heldOutside: (amount) => `Davon bei Außenstehenden: ${amount}.`,
    ownedOutside: (amount) => `Nicht mitgezählt: ${amount} im Eigentum von Außenstehenden.`,
    ownedBy: (name) => `gehört ${name}`,
    holds: { us: () => 'Wir alle verwahren ', you: () => 'Sie verwahren ', other: (name) => `${name} verwahrt ` },
    owns: { us: () => 'Uns allen gehören ', you: () => 'Ihnen gehören ', other: (name) => `${name} besitzt ` },
    weighed: (who, sum, lots, others) => [
      who,
      strong(sum),
      ` in ${lots}${others === undefined ? '' : `, dazu ${others} ohne Gewichtsangabe`}.`,
    ],
    unweighed: (who, lots, stuff) => [who, strong(stuff === undefined ? lots : `${lots} ${stuff}`), '.'],
    found: (search) => `Nur was zu „${search}“ passt.`,
    none: 'Nichts passt dazu.',
    all: 'Alles zeigen',
    empty: 'Hier ist noch nichts.',
    emptyWhy:
      'Ein Lagerhalter nimmt den ersten Posten auf. Dann steht hier, was es gibt, woher es kommt und wer es hat.',
    ownEmpty: 'Bei Ihnen ist nichts, und nichts ist zu Ihnen unterwegs.',
    ownEmptyWhy: 'Fragen Sie ein Material und eine Menge an. Ein Lagerhalter sucht dann einen passenden Posten.',
    closed: 'Was wir haben und wo es ist, sehen nur Mitglieder.',
    closedWhy: 'Welches Material wir zurückgewinnen, kann jeder sehen.',
    otherPages: 'Weitere Seiten',
    catalogue: 'Alle Materialien',
    requests: 'Anfragen',
    search: 'Suchen',
    searchHint: 'Nummer, Material oder Ort',
    material: 'Material',
    holder: 'Verwahrt von',
    owner: 'Eigentum von',
    any: 'Beliebig',
    anybody: 'Beliebig',
    find: 'Suchen',
    sums: 'Was es gibt',
    notWeighed: 'Nicht gewogen',
    list: 'Die einzelnen Posten',
    newest: 'Was zuletzt hereinkam, steht oben.',
    lot: 'Posten',
    from: 'Herkunft',
    since: 'Seit',
    rowSince: 'seit',
    rowFrom: ', Herkunft:',
    offered: (to) => `${to} angeboten`,
    next: 'Ältere Posten',
  },

  waits: {
    offer: (what, to) => `Ein Angebot an ${to}: ${what}`,
    request: (party, what) => `${party} möchte ${what}`,
    second: (what) => `Eine zweite Person muss bestätigen: ${what}`,
    answer: 'Antworten',
    confirm: 'Ansehen',
  },

  lot: {
    title: (what, holder, owner, isCarried) =>
      holder === owner
        ? [`${what}, `, strong(`in Verwahrung und Eigentum von ${holder}`)]
        : [
            `${what}, `,
            strong(`${isCarried ? 'unterwegs mit' : 'in Verwahrung von'} ${holder}`),
            `, Eigentum von ${owner}`,
          ],
    from: (source) => `Herkunft: ${source}.`,
    found: (method, day, model) =>
      `${{ weighed: 'Gewogen', counted: 'Gezählt', estimated: 'Geschätzt' }[method]} am ${day}, und ${
        {
          'identity-preserved': 'so aufbewahrt, wie es kam',
          segregated: 'getrennt von anderem Material aufbewahrt',
          'controlled-blending': 'mit anderen in bekannten Anteilen gemischt',
          'mass-balance': 'mit anderen gemischt',
        }[model]
      }.`,
    place: (place) => `Ort: ${place}.`,
    leaveBy: (day) => `Bis ${day} muss es dort weg.`,
    overdue: (day) => `Es hätte am ${day} dort weg sein sollen.`,
    empty: (stuff) => [`Von diesem Posten ${stuff} ist `, strong('nichts mehr da')],
    merged: (stuff, number) => [`Dieser Posten ${stuff} ist `, strong(`in Posten ${number} aufgegangen`)],
    began: {
      'split-off': (day) => `Von einem anderen Posten abgeteilt am ${day}.`,
      made: (day) => `Hergestellt am ${day}.`,
      found: (day) => `Gefunden am ${day}.`,
    },
    notYet: 'Diesen Posten gab es hier noch nicht.',
    first: 'Zu dem Tag, an dem er hereinkam',
  },

  hands: {
    title: 'In wessen Händen',
    untilNow: (length) => `${length}, bis jetzt`,
    untilThen: (length) => `${length}, bis dahin`,
    just: 'von diesem Moment an',
    short: (length) => `für ${length}`,
    owned: (owners) =>
      `Eigentum von ${owners.map(([who, since]) => (since === undefined ? (owners.length === 1 ? `${who}, vom ersten Tag an` : who) : `seit ${since} von ${who}`)).join(', ')}`,
    under: 'Unter',
    since: (day) => `seit ${day}`,
  },

  rules: {
    title: 'Was verboten ist',
    none: 'Nichts.',
    free: (stuff) => `Keine geltende Regel sagt etwas zu diesem Material: ${stuff}.`,
    saysSo: (rule, title, since, until) => [
      'Das sagt ',
      rule(title),
      `, seit ${since}${until === undefined ? '' : ` und bis ${until}`}.`,
    ],
    barrier: (title, until) => `„${title}“: Bis ${until} hält eine Sperre es in unseren Händen.`,
    suspended: (rule, title) => ['Wächter haben einen Teil davon ausgesetzt: ', rule(title), '.'],
    vote: (title) => `Ihre Stimme fehlt: ${title}`,
  },

  signed: {
    takenIn: (who, method, party) =>
      `${first(who)} hat es ${{ weighed: 'gewogen und aufgenommen', counted: 'gezählt und aufgenommen', estimated: 'aufgenommen' }[method]}${party === undefined ? '' : `, im Namen von ${party}`}.`,
    began: (how, who, party) =>
      `${{ 'split-off': 'Abgeteilt', made: 'Als hergestellt gebucht', found: 'Gefunden' }[how]} von ${who}${party === undefined ? '' : `, im Namen von ${party}`}.`,
    handedOver: (from, to, party) =>
      `Übergeben von ${from}, übernommen von ${to}${party === undefined ? '' : `, im Namen von ${party}`}.`,
    tookOver: (to, party) => `Übernommen von ${to}${party === undefined ? '' : `, im Namen von ${party}`}.`,
    confirmed: (who) => `Bestätigt von ${who}.`,
    owned: (who) => `Seitdem Eigentum von ${who}.`,
    entrusted: (who) => `${first(who)} ist nicht mehr da oder gesperrt. Seitdem verwahren wir es.`,
    returned: (who) => `${first(who)} ist wieder da und hat es zurück.`,
    givenUp: (who) => `${first(who)} hat es aufgegeben. Seitdem gehört es uns allen.`,
    cameIn: 'Aufnahme',
  },

  label: {
    title: 'Etikett',
    code: 'Code, der diese Seite öffnet',
    print: 'Drucken Sie diese Seite: Gedruckt wird nur das Etikett.',
  },

  changed: {
    title: 'Was sich seitdem geändert hat',
    nothing: 'Nichts. Es ist noch, wo es war.',
    passed: (who, isStill) => `Übergeben: Es ist ${isStill ? 'seitdem' : 'dann'} bei ${who}.`,
    merged: (number) => `Es ist in Posten ${number} aufgegangen.`,
    amount: (amount) => `Menge heute: ${amount}.`,
    place: (place) => `Ort heute: ${place}.`,
    binds: (title) => `„${title}“ trat in Kraft.`,
    binding: (title) => `„${title}“ gilt dafür nicht mehr.`,
  },

  told: {
    title: (owner, community) => ['Das ist Eigentum von ', strong(owner ?? `einem Mitglied von ${community}`), '.'],
    holder: (holder, community) =>
      holder === undefined || holder === community
        ? `${community} kümmert sich darum. Wenn damit etwas nicht stimmt, sagen Sie es einem Mitglied.`
        : `${holder} kümmert sich darum. Wenn damit etwas nicht stimmt, sagen Sie es dort oder einem Mitglied von ${community}.`,
  },

  answer: {
    title: ({ is, name }) =>
      ({ us: 'Es wird uns allen angeboten', you: 'Es wird Ihnen angeboten', other: `Angebot an ${name}` })[is],
    terms: (from, isGiven, owner) =>
      isGiven
        ? `Von ${from}, zur Verwahrung und als Eigentum.`
        : `Von ${from}, zur Verwahrung. Es bleibt Eigentum von ${owner}.`,
    until: (when) => `Das Angebot gilt bis ${when}.`,
    second: (role) =>
      `Niemand gibt das allein weiter: Bevor man es annehmen kann, muss eine zweite Person es auf dieser Seite bestätigen (${role}).`,
    place: 'Wo ist es ab jetzt?',
    placeHint: (place) => `Bisher: ${place}`,
    accept: 'Annehmen',
    decline: 'Ablehnen',
  },

  confirm: {
    title: 'Können Sie das bestätigen?',
    text: (from, to) =>
      `${from} will es weitergeben, Empfänger: ${to}. Niemand gibt das allein weiter, deshalb muss es sich vorher jemand anderes ansehen.`,
    act: 'Bestätigen',
  },

  offered: {
    title: 'Angeboten',
    text: (from, to, since) => `Angebot von ${from} am ${since}, Empfänger: ${to}.`,
    confirmed: (who) => `Bestätigt von ${who}.`,
    withdraw: 'Angebot zurücknehmen',
  },

  offer: {
    title: 'Weitergeben',
    as: ({ is, name }) =>
      ({
        us: 'Wir alle verwahren es, und Sie sind Lagerhalter.',
        you: 'Sie verwahren es.',
        other: `Sie handeln für ${name}, wo es verwahrt wird.`,
      })[is],
    inTrust: (who) =>
      `Es wartet auf ${who}: Die Mitgliedschaft ist ausgesetzt. Bis darüber entschieden ist, kann es niemand weitergeben.`,
    to: 'An wen?',
    choose: 'Wählen',
    ours: 'Unsere Orte',
    store: 'Wir alle',
    newFacility: 'Eine neue Anlage…',
    newParty: 'Ein neuer Partner von außen…',
    newName: 'Name (öffentlich)',
    carriers: 'Transporteure',
    outside: 'Von außen',
    members: 'Mitglieder',
    closed: (title) => `„${title}“ verbietet es`,
    name: 'Name eines Mitglieds',
    nameHint: 'Es sind zu viele für eine Liste. Suchen Sie erst und wählen Sie dann.',
    find: 'Suchen',
    passes: 'Was bekommen sie?',
    custody: (owner) => `Nur zur Verwahrung. Es bleibt Eigentum von ${owner}`,
    ownership: 'Zur Verwahrung und als Eigentum',
    purpose: 'Wofür ist es?',
    custodyOnly: 'Das Eigentum bleibt unverändert. Verkaufen oder verschenken kann es nur der Eigentümer.',
    noPurpose: 'Für nichts Bestimmtes',
    expires: 'Wie lange gilt das Angebot?',
    never: 'Unbegrenzt',
    until: (when) => `Bis ${when}`,
    act: 'Anbieten',
    note: 'Es bleibt, wo es ist, bis das Angebot angenommen wird.',
  },

  requested: {
    title: (party) => `${party} fragt danach`,
    answer: 'Ihre Antwort',
    others: 'Wer danach fragt',
    taken: 'Es ist gerade jemand anderem angeboten.',
    since: (day) => `seit ${day}`,
    offer: (party) => `Anbieten: ${party}`,
    decline: 'Ablehnen',
  },

  ask: {
    title: 'Danach fragen',
    as: 'In wessen Namen?',
    asParty: (name) => `Sie fragen für ${name}.`,
    purpose: 'Wofür möchten Sie es?',
    act: 'Anfragen',
    note: 'Es antwortet, wer es verwahrt. Mitglieder können sehen, dass Sie gefragt haben.',
    already: 'Sie haben danach gefragt, und noch hat niemand geantwortet.',
    request: 'Zu Ihrer Anfrage',
  },

  giveUp: {
    title: 'Aufgeben',
    text: 'Es gehört Ihnen. Wenn Sie es aufgeben, gehört es uns allen. Das lässt sich nicht zurücknehmen.',
    act: 'Aufgeben',
  },

  refused: {
    title: {
      untouchable: 'Es bleibt hier',
      'certified-keeper': 'Jemand anderes muss es übernehmen',
      'two-person': 'Erst muss es jemand anderes bestätigen',
      dwell: 'Erst muss etwas anderes weg',
      allocation: 'So viel ist nicht mehr zu verteilen',
      'barrier-response': 'Es ist vorerst gesperrt',
      reporting: 'Ein Bericht fehlt',
    },
    barrier: 'Eine Sperre hält es hier',
    rule: (title) => `Die Regel: ${title}`,
    decided: (day) => `Beschlossen durch Abstimmung am ${day}.`,
    vote: 'Zur Abstimmung',
    check: 'Ergebnis prüfen',
    now: 'Was Sie jetzt tun können',
    can: {
      untouchable: [
        'Bieten Sie es einem Mitglied oder einem unserer Orte an.',
        'Wenn Sie die Regel falsch finden, schlagen Sie eine Ausnahme vor. Wir alle stimmen darüber ab.',
      ],
      'certified-keeper': ['Bitten Sie jemanden mit diesem Amt, es anzunehmen.'],
      'two-person': ['Bitten Sie jemanden mit diesem Amt, diese Seite zu öffnen und das Angebot zu bestätigen.'],
      dwell: ['Geben Sie weiter, was dort zu lange liegt. Dann kann mehr kommen.'],
      allocation: ['Warten Sie, bis mehr hereinkommt, oder bieten Sie einen kleineren Posten an.'],
      'barrier-response': ['Fragen Sie wieder, wenn diese Zeit um ist.'],
      reporting: ['Reichen Sie den Bericht ein. Dann kann mehr kommen.'],
    },
    outside: [
      'Sprechen Sie mit einem Mitglied. Jedes Mitglied kann eine Ausnahme vorschlagen, und alle stimmen darüber ab.',
    ],
    seen: 'Mitglieder können sehen, dass Sie gefragt haben.',
    wait: 'Warten Sie, bis die Sperre vorbei ist, oder schlagen Sie vor, sie aufzuheben.',
  },

  requests: {
    title: 'Anfragen',
    waiting: (n) => [
      strong(n === 1 ? 'Eine Anfrage' : `${n} Anfragen`),
      ` ${count(n, 'wartet', 'warten')} auf Ihre Antwort.`,
    ],
    open: (n, who) =>
      n === 0
        ? [who === undefined ? 'Niemand wartet auf eine Antwort.' : `${who} hat keine offenen Anfragen.`]
        : [
            strong(n === 1 ? 'Eine Anfrage' : `${n} Anfragen`),
            ` ${who === undefined ? '' : `von ${who} `}${count(n, 'wartet', 'warten')} auf Antwort.`,
          ],
    closed: 'Wer wonach gefragt hat, sehen nur Mitglieder und wer selbst gefragt hat.',
    none: 'Noch hat niemand nach etwas gefragt.',
    ownNone: 'Sie haben noch nach nichts gefragt.',
    asked: 'Wonach gefragt wurde',
    barred: 'Von einer Regel abgelehnt',
    barredWhy: 'Diese Anfragen kamen bei niemandem an: Eine geltende Regel verbietet sie.',
    row: (party, what) => `${party}: ${what}`,
    by: (rules) => `durch ${rules}`,
    more: 'Ältere',
    all: 'Alle Anfragen',
  },

  intake: {
    newMaterial: 'Ein Material in den Katalog aufnehmen',
    us: 'Wir alle',
    me: 'Ich',
    material: 'Material',
    choose: 'Material wählen',
    amount: 'Wie viel?',
    unit: 'Einheit',
    name: 'Wie heißt es?',
    wasteCode: 'Abfallschlüssel, wenn es Abfall ist',
    wasteCodeHint: 'Sechs Ziffern des europäischen Abfallverzeichnisses, etwa 15 01 07 für Glasverpackungen.',
    enter: 'Aufnehmen',
  },
  catalogue: {
    title: 'Materialien',
    heading: (n) =>
      n === 0
        ? ['Im Katalog steht noch nichts.']
        : ['Wir gewinnen ', strong(n === 1 ? 'ein Material' : `${spelled(n)} Materialien`), ' zurück.'],
    empty: 'Ein Lagerhalter oder die Verwaltung trägt das erste Material ein. Dann kann man Posten davon aufnehmen.',
    waste: (code) => `Abfallschlüssel ${code}`,
    none: 'Nichts davon da',
    sum: (amounts, lots) => `${amounts} in ${lots}`,
    see: 'Zu den Posten',
    free: 'Keine Regel sagt etwas dazu.',
    next: 'Weitere Materialien',
  },

  request: {
    holder: ({ is, name }) => ({ us: 'unserem Lager', you: 'Ihnen', other: name })[is],
    title: (party, what, isOpen) => [`${party} ${isOpen ? 'fragt' : 'fragte'} nach: `, strong(what), '.'],
    state: {
      open: (holder) => `Wartet auf Antwort von ${holder}`,
      offered: (holder) => `Angeboten von ${holder}`,
      met: () => 'Übergeben',
      declined: (holder) => `Abgelehnt von ${holder}`,
      withdrawn: () => 'Zurückgenommen',
      lapsed: (_, rule) => (rule === undefined ? 'Erledigt' : `Erledigt, als „${rule}“ in Kraft trat`),
    },
    asked: (who) => `Gefragt hat ${who}.`,
    story: 'Was daraus geworden ist',
    mark: 'Die Anfrage',
    lot: 'Zum Posten',
    withdraw: 'Anfrage zurücknehmen',
    withdrawNote: 'Mit dem Posten passiert dadurch nichts.',
    answerOffer: 'Auf das Angebot antworten',
  },
};
