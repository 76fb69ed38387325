import { assetPath } from '#http';

/** Hidden until its script enables it. Without JavaScript, readers print from the browser's menu. */
export const PrintButton = ({ text, isMain }: { readonly text: string; readonly isMain?: boolean }) => (
  <>
    <button class={isMain ? 'btn no-print' : 'btn line no-print'} type="button" data-print>
      {text}
    </button>
    <script type="module" src={assetPath('print.island.js')} />
  </>
);
