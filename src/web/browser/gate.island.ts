// Scans a label at a gate, and sends the form as if its code had been typed.
import { toCameraFailure, scanQrCodes } from './yard/scanner.ts';

const LABEL = /\/(?:lots|containers)\/([0-9a-f-]{36})/;

function enableScanButton(button: HTMLButtonElement, note: HTMLElement, field: HTMLInputElement): void {
  const video = Object.assign(document.createElement('video'), { muted: true, playsInline: true, ariaHidden: 'true' });
  const say = (what: string) => (note.textContent = note.dataset[what] ?? '');
  function stop(): void {
    video.remove();
    button.hidden = false;
  }
  function onCodeScanned(code: string): void {
    const id = LABEL.exec(code)?.[1];
    if (id === undefined) return void say('foreign');
    stop();
    field.value = id;
    field.form?.requestSubmit();
  }
  async function scan(): Promise<void> {
    // Remove the previous label's result, so that nobody mistakes it for the new one.
    document.getElementById('answer')?.remove();
    button.hidden = true;
    note.before(video);
    say('aim');
    say((await scanQrCodes(video, onCodeScanned).catch(toCameraFailure)) ?? '');
    stop();
  }
  button.hidden = false;
  button.addEventListener('click', () => void scan());
}

const button = document.querySelector<HTMLButtonElement>('button#scan');
const note = document.getElementById('scan-note');
const field = document.querySelector<HTMLInputElement>('input#label');
if (button && note && field) enableScanButton(button, note, field);
