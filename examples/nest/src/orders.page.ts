export const ordersPage = `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width">
<title>Orders</title>
<style>body { font: 1rem/1.8 system-ui; max-width: 32rem; margin: 2rem auto; padding: 0 1rem }</style>
<h1>Orders</h1>
<form>
  <label>Mail address <input name="to" type="email" required></label>
  <button>Order</button>
</form>
<p role="status">Connecting</p>
<ul></ul>
<script src="/socket.io/socket.io.js"></script>
<script type="module">
  const [form, status, list] = document.querySelectorAll('form, p, ul');

  function show({ id, to, isMailed }) {
    const known = document.getElementById(id);
    // Two replicas can report on one order, so the older report may come last.
    if (known && !isMailed) return;
    const item = known ?? list.appendChild(document.createElement('li'));
    item.id = id;
    item.textContent = to + (isMailed ? ': mail sent' : ': placed');
  }

  // Without long polling, a load balancer needs no sticky sessions.
  const socket = io({ transports: ['websocket'] });
  socket.on('order', show);
  socket.on('disconnect', () => (status.textContent = 'Connecting'));
  socket.on('connect', async () => {
    (await socket.emitWithAck('list')).forEach(show);
    status.textContent = 'Live';
  });

  form.onsubmit = async (event) => {
    event.preventDefault();
    const body = new URLSearchParams(new FormData(form));
    const answer = await fetch('/orders', { method: 'POST', body }).catch(() => null);
    if (answer?.ok) form.reset();
    else alert('The order may not have been placed. Look at the list before you try again.');
  };
</script>`;
