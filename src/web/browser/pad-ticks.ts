// A browser sends only the ticked boxes of a ballot, so the request's length would tell which they are.

/** Sends a blank of the same length for each option that is not ticked. */
export function padTicks({ target, formData }: FormDataEvent): void {
  if (!(target instanceof HTMLFormElement)) return;
  const unticked = target.querySelectorAll<HTMLInputElement>(
    '[type="checkbox"][name="approved[]"]:enabled:not(:checked)',
  );
  for (const { name, value } of unticked) formData.append(name, ' '.repeat(value.length));
}
