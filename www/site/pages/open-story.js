// Leads from the page of a story, which exists for previews in chats, to the story: s/partition.html?scene=3

const link = /** @type {HTMLAnchorElement} */ (document.querySelector('a'));
const url = new URL(link.href);
for (const [name, value] of new URLSearchParams(location.search)) {
  if (['format', 'scene', 'event', 'lang'].includes(name)) url.searchParams.set(name, value);
}
location.replace(url);
