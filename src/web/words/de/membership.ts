// Your own membership and name, your calendar, and the records about you.
import type { Words } from '../en/index.ts';

export const membership: Words['membership'] = {
  resign: {
    title: 'Aus der Gemeinschaft austreten',
    fields: {},
    consequence:
      'Ihre Mitgliedschaft und Ihre Ämter enden sofort. Die Gemeinschaft verwahrt das Material, das bei Ihnen liegt; Ihr Eigentum bleibt Ihres. Abgegebene Stimmen zählen weiter. Sie können später erneut die Aufnahme beantragen.',
    submit: 'Meine Mitgliedschaft beenden',
  },
  more: 'Mehr für Sie',
  apply: {
    title: 'Erneut die Aufnahme beantragen',
    fields: {},
    consequence: 'Sie brauchen keine neue Einladung. Die Verwaltung entscheidet über Ihren Antrag.',
    submit: 'Antrag abschicken',
  },
  renameMe: 'Ihren Namen berichtigen',
  rename: {
    title: 'Namen berichtigen',
    fields: { name: { label: 'Der richtige Name' } },
    consequence:
      'Die Mitglieder sehen ab jetzt den neuen Namen. Stammt er aus einem Verzeichnis, berichtigen Sie ihn auch dort. Sonst schlägt der nächste Import wieder den alten vor.',
    submit: 'Namen speichern',
  },
  calendar: {
    title: 'Fristen in Ihren Kalender holen',
    how: 'Abonnieren Sie einen Kalenderlink. Dann erscheinen Abstimmungen, Sitzungen und Angebote an Sie in Ihrer Kalender-App.',
    label: 'Wofür ist er?',
    labelHint: 'Zum Beispiel: Mein Telefon',
    secret: 'Wer den Link hat, kann Ihren Kalender lesen, aber nicht in Ihrem Namen handeln.',
    create: 'Kalenderlink erstellen',
    another: 'Ein weiterer Link',
    unlabelled: 'Ihr Kalenderlink',
    subscribe: 'In meiner Kalender-App öffnen',
    revoke: 'Link widerrufen',
    ended: 'Dieser Link gilt nicht mehr, seit Sie auf einem neuen Gerät wieder Zugang bekommen haben.',
  },
  unreached: {
    why: 'Erreicht eine E-Mail über die eigenen Rechte jemanden nicht, sagt die Verwaltung auf anderem Weg Bescheid.',
    see: 'Ansehen, wer nicht erreicht wurde',
    title: 'Nicht zugestellte Mitteilungen',
    how: 'Diese Personen haben eine persönliche Mitteilung nicht bekommen. Bitte sagen Sie ihnen auf anderem Weg Bescheid.',
    none: 'Keine persönliche Mitteilung ist unzugestellt geblieben.',
    about: (kind, when) => `„${kind}“, ${when}`,
    causes: {
      noAddress: 'Es gibt keine bestätigte E-Mail-Adresse.',
      bounced: 'Der Mailserver hat sie abgewiesen.',
      down: 'Der Mailserver war nicht erreichbar.',
      filed: 'Dieser Dienst kann noch keine E-Mails senden.',
    },
    kinds: {
      hearing: 'Eine Abstimmung, die Sie betrifft, wird angefochten',
      arbiter: 'Sie wurden für eine Schlichtung ausgelost',
      suspension: 'Ihre Mitgliedschaft ruht',
      judge: 'Sie wurden ausgelost, über einen Einspruch zu entscheiden',
      relinking: 'Jemand gibt an, Sie zu sein',
      striking: 'Sie sollen gestrichen werden',
      trustee: 'Ihr Schlüssel wird für eine versiegelte Abstimmung gebraucht',
      emergency: 'Eine Notsitzung ist einberufen',
      'on-paper': 'Laut Liste haben Sie auf Papier abgestimmt',
      objection: 'Jemand bestreitet Ihr Stimmrecht',
      confirmation: 'Bestätigen Sie Ihre E-Mail-Adresse',
    },
  },
  disclosures: {
    title: 'Wer Vertrauliches gelesen hat',
    how: 'Liest jemand von Amts wegen etwas Vertrauliches über Sie, wird das einmal am Tag festgehalten.',
    none: 'Bisher ist nichts verzeichnet.',
    common: 'Unterlagen, die alle betreffen',
    matters: {
      suspension: 'Die Gründe für eine Sperre',
      relinking: 'Eine Bitte um neuen Zugang',
      claim: 'Ein Anspruch auf Stimmrecht',
      notice: 'Ob eine Mitteilung ankam',
      comment: 'Ein verborgener oder zurückgezogener Kommentar',
      register: 'Ein eingelesenes Verzeichnis',
      log: 'Vertrauliche Teile der Aufzeichnungen',
      disclosures: 'Diese Liste, wer was gelesen hat',
    },
  },
};
