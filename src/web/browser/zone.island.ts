// Fills the founding form with the browser's time zone.
const field = document.querySelector<HTMLSelectElement>('select[name="timeZone"]');
const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
if (field && document.getElementById('mend') === null) {
  if (![...field.options].some(({ value }) => value === zone)) field.add(new Option(zone, zone));
  field.value = zone;
}

export {};
