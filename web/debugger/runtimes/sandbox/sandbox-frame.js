// The script of sandbox.html. A program runs in a worker, in a sandboxed frame, in this page. The frame has no origin, and
// so no storage. Frame and worker inherit this page's policy, and so have no network. This page itself is not sandboxed,
// because the service worker would not serve it then.
const own = document.currentScript.outerHTML;

// A frame without an origin cannot start a module worker, but a classic one can import a module.
const START = `onmessage = ({ data, ports: [port] }) =>
  import(URL.createObjectURL(new Blob([data.script], { type: 'text/javascript' })))
    .then(() => onmessage({ data, ports: [port] }))
    .catch((failure) => port.postMessage({ failed: String(failure) }));`;

addEventListener('message', (event) => {
  const { source, data, ports } = event;
  if (source !== parent) return;
  if (origin === 'null') {
    globalThis.worker = new Worker(URL.createObjectURL(new Blob([START], { type: 'text/javascript' })));
    const [calls, pulse] = ports;
    globalThis.worker.postMessage(data, [calls]);
    // The worker may be busy for long. This frame always answers, unless the process of both has crashed.
    pulse.onmessage = () => pulse.postMessage(null);
  } else if (event.origin === origin) {
    const frame = document.createElement('iframe');
    frame.setAttribute('sandbox', 'allow-scripts');
    frame.srcdoc = own;
    frame.onload = () => frame.contentWindow.postMessage(data, '*', ports);
    document.body.append(frame);
  }
});
