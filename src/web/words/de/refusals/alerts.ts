// The refusals of src/alerts, in German.
export const alerts = {
  TooManyAlertDevices: 'Sie erhalten Eilmeldungen schon auf zehn Geräten. Schalten Sie sie zuerst auf einem davon aus.',
  AlertsAlreadyOff: 'Auf diesem Gerät sind Eilmeldungen schon ausgeschaltet. Sie müssen nichts weiter tun.',
  AlertTakenElsewhere:
    'Eine andere Instanz sendet diese Eilmeldung. Der Dienst regelt das selbst, Sie müssen nichts tun.',
};
