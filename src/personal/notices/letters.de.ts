// Notices in German.
import type { Phrases } from './letters.ts';

const OFFICES = new Map(
  Object.entries({
    steward: 'Verwalter',
    keeper: 'Lagerhalter',
    guardian: 'Wächter',
    chronicler: 'Chronist',
    auditor: 'Prüfer',
    arbiter: 'Schiedsperson',
  }),
);

/** An appointment's title is a role, or the name of the party to represent. */
const office = (title: string): string => OFFICES.get(title) ?? `Vertretung von ${title}`;

export const GERMAN: Phrases = {
  of: {
    confirmation: ({ title, code }) => [
      `Adresse bestätigen: ${code}`,
      `Jemand möchte Mitteilungen von ${title} an diese Adresse bekommen.\n\nWenn Sie das sind, bestätigen Sie sie mit diesem Code: ${code}`,
    ],
    hearing: ({ title }) => [
      `Eine Abstimmung, die Sie betrifft, ist angefochten: ${title}`,
      `Die Abstimmung über „${title}“ ist angefochten. Sie haben sie beantragt, oder es geht um Sie: Sie können gehört werden, bevor Schiedsleute entscheiden.`,
    ],
    arbiter: ({ title }) => [
      `Sie sind als Schiedsperson ausgelost: ${title}`,
      `Das Los ist auf Sie gefallen: Sie sind Schiedsperson in einem Streit über die Abstimmung über „${title}“. Kommt nicht rechtzeitig eine Mehrheit zustande, bleibt es bei der Entscheidung.`,
    ],
    objection: ({ title }) => [
      `Ihr Stimmrecht wird bestritten: ${title}`,
      `Ein Mitglied sagt, dass Sie über „${title}“ nicht abstimmen dürfen. Zwei Verwalter entscheiden darüber; sind sie sich einig, stehen Sie nicht im Verzeichnis der Stimmberechtigten. Wenn das falsch ist, sagen Sie es ihnen jetzt. Nach der Abstimmung können Sie sie anfechten.`,
    ],
    trustee: ({ title, at }) => [
      `Ihr Schlüssel wird gebraucht: ${title}`,
      `Die Abstimmung über „${title}“ ist geschlossen, und Sie verwahren einen ihrer Schlüssel. Geben Sie ihn bis ${at} frei: Ohne genügend Schlüssel kann niemand die Stimmen öffnen, und die Abstimmung bleibt ohne Ergebnis.`,
    ],
    suspension: ({ title, at }) => [
      `Ihre Mitgliedschaft ruht: ${title}`,
      `Zwei Verwalter von ${title} haben Ihre Mitgliedschaft ausgesetzt. Sie können bis ${at} widersprechen; Grund und Dauer stehen auf Ihrer Seite.`,
    ],
    judge: ({ title }) => [
      `Sie sind als Richter ausgelost: ${title}`,
      `Das Los ist auf Sie gefallen: Ein Mitglied von ${title} widerspricht einer Aussetzung, und Sie urteilen mit darüber. Ohne rechtzeitiges Urteil endet die Aussetzung.`,
    ],
    emergency: ({ title, at }) => [
      `Notsitzung: ${title}`,
      `Eine Notsitzung ist einberufen: „${title}“. Sie beginnt am ${at}. Es entscheidet, wer da ist, und was entschieden wird, gilt sofort; worüber, steht in der Tagesordnung.`,
    ],
    relinking: ({ title, at }) => [
      `Jemand beansprucht Ihren Zugang: ${title}`,
      `Zwei Verwalter von ${title} haben Sie unter einer anderen Kennung erkannt. Ab ${at} gilt nur noch die neue Kennung. Wenn Sie das nicht waren, widersprechen Sie auf Ihrer Seite oder bei der Verwaltung.`,
    ],
    striking: ({ title, at }) => [
      `Sind Sie noch da? ${title}`,
      `Zwei Verwalter von ${title} haben vermerkt, dass Sie verstorben oder weggezogen sind. Ihre Mitgliedschaft endet am ${at}. Wenn das nicht stimmt, widersprechen Sie auf Ihrer Seite oder bei der Verwaltung.`,
    ],
    refusal: ({ title }) => [
      `Ihre Bewerbung ist abgelehnt: ${title}`,
      `Ein Verwalter von ${title} hat Ihre Bewerbung abgelehnt. Sie können widersprechen: Dann entscheidet ein anderer.`,
    ],
    'vote-opens': ({ title, at }) => [
      `Abstimmung eröffnet: ${title}`,
      `Sie können bis ${at} über „${title}“ abstimmen.`,
    ],
    'vote-closes': ({ title, at }) => [
      `Sie haben noch nicht abgestimmt: ${title}`,
      `Die Abstimmung über „${title}“ endet am ${at}. Von Ihnen liegt noch keine Stimme vor.`,
    ],
    result: ({ title, result, at }) => [
      `Ergebnis: ${title}`,
      `Die Abstimmung über „${title}“ ist ausgezählt: ${result}.${at === '' ? '' : ` Wenn etwas daran nicht stimmt, können Sie sie bis ${at} anfechten.`}`,
    ],
    freeze: ({ title, at }) => [
      `Ihr Antrag steht fest: ${title}`,
      `Der Text von „${title}“ ist festgeschrieben. Die Abstimmung beginnt am ${at}.`,
    ],
    inadmissible: ({ title }) => [
      `Ihr Antrag gilt als unzulässig: ${title}`,
      `Ein Verwalter hält „${title}“ für unzulässig; warum, steht auf der Seite des Antrags. Unterstützer können das aufheben.`,
    ],
    rebase: ({ title }) => [
      `Ihr Antrag braucht einen neuen Text: ${title}`,
      `„${title}“ ist angenommen, aber was der Antrag ändert, hat sich inzwischen geändert. Schreiben Sie ihn neu, dann wird wieder beraten; oder ziehen Sie ihn zurück.`,
    ],
    'case-opened': ({ title, at }) => [
      `Ein Fall betrifft Sie: ${title}`,
      `Zu „${title}“ wurde ein Fall eröffnet, und Sie können Stellung nehmen. Tun Sie das bald: Die Entscheidung kann auch ohne Sie fallen, spätestens bis ${at}.`,
    ],
    'case-judge': ({ title, at }) => [
      `Sie wurden für einen Fall ausgelost: ${title}`,
      `Sie wurden ausgelost, einen Fall zu „${title}“ zu entscheiden. Lesen Sie beide Seiten und geben Sie Ihr Votum bis ${at} ab.`,
    ],
    'case-closed': ({ title }) => [
      `Ein Fall ist abgeschlossen: ${title}`,
      `Ein Fall zu „${title}“, der Sie betrifft, ist abgeschlossen. Seine Seite zeigt das Ergebnis und was Sie jetzt tun können.`,
    ],
    'on-paper': ({ title }) => [
      `Ihre Stimme auf Papier ist vermerkt: ${title}`,
      `Zwei Beauftragte eines Wahllokals haben vermerkt, dass Sie dort über „${title}“ abgestimmt haben. Eine Stimme, die Sie online abgegeben hatten, ist zurückgezogen. Wenn Sie das nicht waren, lassen Sie den Vermerk streichen, bevor die Abstimmung schließt, oder fechten Sie sie an.`,
    ],
    veto: ({ title }) => [
      `Veto gegen Ihren Antrag: ${title}`,
      `Wächter haben „${title}“ gestoppt. Die Stimmberechtigten entscheiden jetzt, ob es trotzdem gelten soll.`,
    ],
    ruling: ({ title }) => [
      `Ein Streit ist beendet: ${title}`,
      `Eine Anfechtung der Abstimmung über „${title}“ ist abgeschlossen.`,
    ],
    appointment: ({ title, at }) => [
      `Ihr neues Amt: ${office(title)}`,
      `Sie haben ein neues Amt: ${office(title)}${at === '' ? '' : `, bis ${at}`}.`,
    ],
    'term-ends': ({ title, at }) => [
      `Ihre Amtszeit endet bald: ${office(title)}`,
      `Ihre Amtszeit als ${office(title)} endet am ${at}, wenn keine Abstimmung sie verlängert.`,
    ],
    sunset: ({ title, at }) => [
      `Ein Protokoll endet bald: ${title}`,
      `„${title}“ gilt nur noch bis ${at}, wenn keine Abstimmung es erneuert.`,
    ],
    'delegate-gone': ({ title }) => [
      `Niemand stimmt mehr für Sie ab: ${title}`,
      `Die Person, der Sie Ihre Stimme übertragen hatten, gehört ${title} nicht mehr an, und die Übertragung ist beendet. In Abstimmungen, die von jetzt an beginnen, stimmt sie nicht mehr für Sie ab: Übertragen Sie Ihre Stimme neu, oder stimmen Sie selbst ab.`,
    ],
    correction: ({ title }) => [
      `Eine Menge wurde korrigiert: ${title}`,
      `Ein Eintrag zu einem Posten ${title} wurde korrigiert. Das betrifft Sie oder einen von Ihnen vertretenen Partner.`,
    ],
    'offer-lapses': ({ title, at }) => [
      `Ein Angebot an Sie verfällt bald: ${title}`,
      `Ein Posten ${title} wurde Ihnen oder einem von Ihnen vertretenen Partner angeboten. Das Angebot verfällt am ${at}.`,
    ],
    session: ({ title, at }) => [`Sitzung: ${title}`, `Der Rat tagt am ${at}: „${title}“.`],
    'session-off': ({ title, at }) => [`Abgesagt: ${title}`, `Die Sitzung „${title}“ am ${at} ist abgesagt.`],
    alarm: ({ alarm, at }) => [
      `Alarm: ${alarm}`,
      `Der Alarm wurde am ${at} ausgelöst. Öffnen Sie den Vorfall, um zu sehen, was zu tun ist.`,
    ],
    'call-for-help': ({ title, at }) => [
      `Hilfe gesucht: ${title}`,
      `Hilfe wird bis ${at} gebraucht. Sehen Sie nach, was fehlt, und sagen Sie, was Sie beitragen können.`,
    ],
    token: ({ at }) => [
      'Ein neues Token für Sie',
      `Am ${at} wurde ein Token ausgestellt, mit dem man in Ihrem Namen handeln kann. Wenn Sie es nicht verlangt haben, wenden Sie sich an den Betreiber des Dienstes.`,
    ],
  },
  showOfHands: ({ title, at }) => [
    `Entscheidung in der Sitzung: ${title}`,
    `Über „${title}“ wird per Handzeichen entschieden. Die Sitzung beginnt: ${at}. Es gibt keine Online-Abstimmung. Kommen Sie, wenn Sie mitentscheiden möchten.`,
  ],
  alarms: {
    hurt: 'Jemand ist verletzt',
    heat: 'Zu heiß',
    leak: 'Etwas läuft aus',
    'break-in': 'Einbruch',
    other: 'Etwas stimmt nicht',
    sabotage: 'Sabotage',
  },
  more: 'Mehr:',
  binding:
    'Über Entscheidungen, die Ihre Rechte betreffen, müssen wir Sie informieren. Diese Mitteilungen lassen sich nicht abbestellen.',
  optional: 'Sie erhalten diese Nachricht, weil Sie diese Adresse angegeben haben. Mitteilungen abbestellen:',
  choose: 'Mitteilungen auswählen oder Adresse löschen:',
  unasked:
    'Wenn Sie das nicht angefordert haben, ignorieren Sie diese Nachricht. Wir schreiben Ihnen nicht noch einmal.',
  orOpen: 'Oder öffnen Sie diesen Link auf dem Gerät, mit dem Sie angemeldet sind:',
};
