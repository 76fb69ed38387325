// Checks a file when it is chosen. An oversized one is rejected then, rather than after minutes of uploading.
import { createPhotoPreview } from './photo-preview.ts';

for (const field of document.querySelectorAll<HTMLInputElement>('input[data-limit]')) {
  const showPreview = createPhotoPreview(field);
  field.addEventListener('change', () => {
    const { limit, tooLarge = '' } = field.dataset;
    const file = field.files?.[0];
    const fits = (file?.size ?? 0) <= Number(limit);
    field.setCustomValidity(fits ? '' : tooLarge);
    showPreview(fits ? file : undefined);
    if (!fits) field.reportValidity();
  });
}
