// Shows a chosen photo, so that people can tell that it is the right one before they send it.

/**
 * Returns a function that shows a file below `anchor`, in place of the one before. It shows nothing for a file that the
 * browser cannot draw, such as a PDF.
 */
export function createPhotoPreview(anchor: Element): (file?: File) => void {
  let shown: HTMLImageElement | undefined;
  return (file) => {
    if (shown) URL.revokeObjectURL(shown.src);
    shown?.remove();
    shown = undefined;
    if (!file) return;
    const image = (shown = document.createElement('img'));
    image.className = 'photo-preview';
    image.alt = file.name;
    image.addEventListener('load', () => image === shown && anchor.after(image));
    image.src = URL.createObjectURL(file);
  };
}
