// Shared worker that holds one feed connection per browser and sends the log's position to every tab.
import { follow } from './feed.ts';

interface Shared {
  onconnect: ((event: MessageEvent) => void) | null;
}

const ports = new Set<MessagePort>();
let head = 0;

follow((position) => {
  head = position;
  for (const port of ports) port.postMessage(head);
});

(globalThis as unknown as Shared).onconnect = ({ ports: [port] }) => {
  if (!port) return;
  ports.add(port);
  if (head > 0) port.postMessage(head);
};
