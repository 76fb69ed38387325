// The refusals of src/custody/ledger, in German.
export const ledger = {
  TraceTooLarge:
    'Diese Spur führt durch mehr als 100.000 Buchungen. Wählen Sie einen früheren Zeitpunkt, oder folgen Sie den Buchungen einzeln.',
  HistoryTooLong:
    'Dieser Verlauf hat mehr als 20.000 Buchungen, zu viele für ein Dokument. Laden Sie ihn mit „after“ und „asOf“ in Teilen.',
};
