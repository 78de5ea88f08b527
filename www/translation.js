// Keeps the page live under the browser's translation. Chrome swaps text nodes for <font> elements, while Yew
// goes on using the nodes that it made: its updates would be lost, and inserting before one would throw.
//
// So each swapped node goes back into its place, empty. As soon as Yew changes anything in that parent, the
// original texts replace the <font> elements, and the browser translates them again.

// The block keeps these names out of the global scope.
{
  /** @type {WeakMap<Node, Map<Text, string>>} The emptied nodes of each translated parent, with their texts. */
  const originals = new WeakMap();

  /** @type {(node: Node) => boolean} Yew never renders this element. */
  const isTranslation = (node) => node.nodeName === 'FONT';

  /** @type {(change: MutationRecord) => boolean} */
  const translates = ({ addedNodes }) => [...addedNodes].some(isTranslation);

  /** @type {(parent: Node, changes: MutationRecord[]) => Node[]} Returns the children before the changes. */
  const childrenBefore = (parent, changes) => {
    /** @type {Node[]} */
    let children = [...parent.childNodes];
    for (const { addedNodes, removedNodes, nextSibling } of [...changes].reverse()) {
      children = children.filter((child) => ![...addedNodes].includes(child));
      const at = nextSibling ? children.indexOf(nextSibling) : -1;
      children.splice(at < 0 ? children.length : at, 0, ...removedNodes);
    }
    return children;
  };

  /** @type {(parent: Node, changes: MutationRecord[]) => void} Puts the swapped nodes back, empty. */
  const keepOriginals = (parent, changes) => {
    const texts = originals.get(parent) ?? new Map();
    originals.set(parent, texts);
    // Yew may have changed this parent just before, so start at the translator's first change.
    const first = changes.findIndex(translates);
    /** @type {Node | null} */
    let next = null;
    for (const child of childrenBefore(parent, changes.slice(first)).reverse()) {
      if (child instanceof Text && !child.parentNode) {
        if (child.data || !texts.has(child)) texts.set(child, child.data);
        child.data = '';
        parent.insertBefore(child, next);
      }
      if (child.parentNode === parent) next = child;
    }
  };

  /** @type {(parent: Node, changes: MutationRecord[]) => void} Replaces a parent's translation with its texts. */
  const restoreOriginals = (parent, changes) => {
    const texts = originals.get(parent);
    if (!texts) return;
    originals.delete(parent);
    // "Show original" may swap each <font> for a new text node, which Yew wouldn't know either.
    const isUndone = changes.some(({ removedNodes }) => [...removedNodes].some(isTranslation));
    const added = isUndone ? changes.flatMap(({ addedNodes }) => [...addedNodes]) : [];
    for (const child of [...parent.childNodes]) {
      const isCopy = child instanceof Text && added.includes(child) && !texts.has(child);
      if (isCopy || isTranslation(child)) child.remove();
    }
    for (const [node, text] of texts) {
      if (!changes.some(({ target }) => target === node)) node.data = text;
    }
  };

  /** @type {(changes: MutationRecord[]) => Map<Node, MutationRecord[]>} Groups changes by the parent they affect. */
  const byParent = (changes) => {
    const groups = new Map();
    for (const change of changes) {
      const parent = change.type === 'characterData' ? change.target.parentNode : change.target;
      if (!parent || isTranslation(parent)) continue;
      if (!groups.has(parent)) groups.set(parent, []);
      groups.get(parent).push(change);
    }
    return groups;
  };

  let hasTranslation = false;
  const observer = new MutationObserver((changes) => {
    // Most visitors never translate, and this is all that they pay per frame.
    hasTranslation ||= changes.some(translates);
    if (!hasTranslation) return;
    for (const [parent, own] of byParent(changes)) {
      if (own.some(translates)) keepOriginals(parent, own);
      else restoreOriginals(parent, own);
    }
    // Forget the changes just made here.
    observer.takeRecords();
  });
  observer.observe(document.documentElement, { childList: true, characterData: true, subtree: true });
}
