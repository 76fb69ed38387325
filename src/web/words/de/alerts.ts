// Push messages and webhooks.
import type { Words } from '../en/index.ts';

export const alerts: Words['alerts'] = {
  devices: {
    title: 'Eilmeldungen',
    what: 'Erhalten Sie eine Nachricht aufs Telefon, wenn an einem Ort, für den Sie zuständig sind, Alarm ausgelöst wird, wenn jemand um Hilfe ruft, und bevor eine Abstimmung ohne Ihre Stimme endet.',
    switchOn: 'Eilmeldungen einschalten',
    on: 'Eilmeldungen sind auf diesem Gerät eingeschaltet.',
    switchOffHere: 'Eilmeldungen ausschalten',
    switchOff: 'Ausschalten',
    another: 'Ein anderes Gerät',
    since: (day) => `Eingeschaltet seit ${day}`,
    unsupported:
      'Dieser Browser kann keine Eilmeldungen empfangen. Dafür sind JavaScript und HTTPS nötig. Wählen Sie auf dem iPhone „Teilen“ und „Zum Home-Bildschirm“, und öffnen Sie diese Seite von dort.',
    blocked:
      'Ihr Browser blockiert Benachrichtigungen von dieser Website. Erlauben Sie sie in den Einstellungen und versuchen Sie es erneut.',
    failed:
      'Ihr Browser konnte die Eilmeldungen nicht einrichten. Prüfen Sie die Verbindung und versuchen Sie es erneut, oder nehmen Sie einen anderen Browser.',
    subscription: 'Die Angaben Ihres Browsers für Eilmeldungen',
  },
  reached: {
    people: (count) =>
      count === 1
        ? 'Die Eilmeldung ging an das Telefon von 1 Person.'
        : `Die Eilmeldung ging an die Telefone von ${count} Personen.`,
    nobodyYet: 'Die Eilmeldung hat noch kein Telefon erreicht. Rufen Sie selbst an.',
    nobody: 'Die Eilmeldung hat kein Telefon erreicht.',
    webhooks: (count) =>
      `Sie ging an ${count === 1 ? '1 verbundenen Dienst' : `${count} verbundene Dienste`}, etwa einen Chat oder eine Sirene.`,
    missed: 'Sehen, wer nicht erreicht wurde',
  },
  undelivered: {
    title: 'Nicht zugestellte Eilmeldungen',
    how: 'Diese Eilmeldungen kamen nicht an. Wenn es dringend ist, rufen Sie die Leute selbst an.',
    none: 'Bisher ist keine Zustellung gescheitert.',
    kinds: { alarm: 'Alarm', 'call-for-help': 'Hilferuf', 'vote-closes': 'Eine Abstimmung endet bald' },
    device: 'Gerät eines Mitglieds',
    webhook: (number) => `Verbundener Dienst (Webhook ${number})`,
    causes: {
      NoDevice: 'Hat Eilmeldungen nicht eingeschaltet',
      Gone: 'Das Gerät nimmt keine Eilmeldungen mehr an und wurde entfernt',
      NotPublic: 'Das Gerät hat eine Adresse angegeben, die nicht öffentlich ist',
      Refused: 'Der Empfänger hat sie abgelehnt',
      Unavailable: 'Der Empfänger hat nicht geantwortet oder hatte eine Störung',
      Expired: 'Es war zu spät, sie zu senden',
    },
    yours: 'Eigene Eilmeldungen prüfen',
  },
  recordSentences: {
    PushSwitchedOn: '{person} hat Eilmeldungen für ein Gerät eingeschaltet.',
    'PushSwitchedOff isGone': 'Ein Gerät von {person} nimmt keine Eilmeldungen mehr an.',
    PushSwitchedOff: '{person} hat Eilmeldungen für ein Gerät ausgeschaltet.',
    AlertRoundTaken: 'Der Dienst hat begonnen, eine Eilmeldung zu senden.',
    AlertSent: 'Der Dienst hat vermerkt, [wen eine Eilmeldung erreicht hat](/alerts?subject={subject}).',
  },
};
