// Scans a label at a gate, and sends the form as if its code had been typed.
import { sendForm } from './send-form.ts';
import { toCameraFailure, scanQrCodes } from './scanner.ts';

const LABEL = /\/(?:lots|containers)\/([0-9a-f-]{36})/;

function enableScanButton(button: HTMLButtonElement, note: HTMLElement, field: HTMLInputElement): void {
  const video = Object.assign(document.createElement('video'), { muted: true, playsInline: true, ariaHidden: 'true' });
  const showNote = (what: string) => (note.textContent = note.dataset[what] ?? '');
  function stopScanning(): void {
    video.remove();
    button.hidden = false;
  }
  function onCodeScanned(code: string): void {
    const id = LABEL.exec(code)?.[1];
    if (id === undefined) return void showNote('foreign');
    stopScanning();
    field.value = id;
    if (field.form) sendForm(field.form);
  }
  async function startScanning(): Promise<void> {
    // Remove the previous label's result, so that nobody mistakes it for the new one.
    document.getElementById('answer')?.remove();
    button.hidden = true;
    note.before(video);
    showNote('aim');
    showNote((await scanQrCodes(video, onCodeScanned).catch(toCameraFailure)) ?? '');
    stopScanning();
  }
  button.hidden = false;
  button.addEventListener('click', () => void startScanning());
}

const button = document.querySelector<HTMLButtonElement>('button#scan');
const note = document.getElementById('scan-note');
const field = document.querySelector<HTMLInputElement>('input#label');
if (button && note && field) enableScanButton(button, note, field);
