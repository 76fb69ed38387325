// Hides the rest of a list until the reader opens it.
import type { ComponentChildren } from 'preact';

export const Folded = ({ label, children }: { readonly label: string; readonly children: ComponentChildren }) => (
  <details class="folded">
    <summary>{label}</summary>
    {children}
  </details>
);
