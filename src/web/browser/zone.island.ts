// Fills the founding form with the browser's time zone, and shows its city next to the collapsed settings.
const field = document.querySelector<HTMLSelectElement>('select[name="timeZone"]');
const said = document.querySelector<HTMLElement>('[data-place]');
const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
if (field && document.getElementById('mend') === null) {
  if (![...field.options].some(({ value }) => value === zone)) field.add(new Option(zone, zone));
  field.value = zone;
  if (said) said.textContent = zone.replace(/.*\//, '').replaceAll('_', ' ');
}

export {};
