/** An item of an assignment that only a later version of the page has. */
export function Unknown({ what, id }: { what: string; id: string }) {
  return (
    <li class="quiet-text">
      This version of the page has no {what} “{id}”. Reload it to look for a newer one.
    </li>
  );
}
