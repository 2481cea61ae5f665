// Sphinx fetches each page that it finds, to show a line of it. A browser refuses that in a folder.
window.fetch = async (page) => new Response(`<div role="main">${searchTexts[page.replace(/^\.\//, "")]}</div>`);

// Of pages that match about equally well, the manual's come first.
Scorer.score = ([page, , , , score]) => score * (/^docs\/(guide|how-to|reference)\/[^/]+$/.test(page) ? 1.5 : 1);

// Sphinx finds the pages that have all the words, but hardly ranks them. Here each is ranked by its best section, and leads there.
const pagesWithAll = Search.performTermsSearch;
Search.performTermsSearch = (terms, excluded) => pagesWithAll(terms, excluded).map(([page, title, , , , file]) => {
  const body = new DOMParser().parseFromString(searchTexts[`${page}.html`], "text/html");
  body.querySelectorAll(".headerlink").forEach((link) => link.remove());
  const hits = [...body.querySelectorAll("section")].map((section, k) => {
    const heading = section.querySelector("h1, h2, h3, h4, h5, h6").textContent;
    const text = [...section.children].filter((part) => part.tagName !== "SECTION").map((part) => part.textContent).join(" ");
    return [page, k ? `${title} > ${heading}` : title, k ? `#${section.id}` : "", null, relevance([...terms], title, heading, text), file];
  });
  return hits.reduce((best, hit) => (hit[4] > best[4] ? hit : best), [page, title, "", null, 0, file]);
});

const typed = (new URLSearchParams(location.search).get("q") || "").trim().toLowerCase();
const stemmer = new Stemmer(), stems = new Map();

function stemsOf(text) {
  return splitQuery(text.toLowerCase()).map((word) => stems.get(word) ?? stems.set(word, stemmer.stemWord(word)).get(word));
}

// BM25, with a bonus for words in the headings and for the query as it was typed. Sphinx gives 15 to a heading that equals the query.
function relevance(terms, title, heading, text) {
  const [inTitle, inHeading, words] = [title, heading, text].map(stemsOf);
  const rarity = (term) => Math.log(1 + Search._index.docnames.length / [Search._index.terms[term] ?? 0].flat().length);
  const match = (term) => {
    const count = words.filter((word) => word === term).length;
    return count / (count + 0.5 + words.length / 300) + 0.6 * inHeading.includes(term) + 0.3 * inTitle.includes(term);
  };
  const sum = (value) => terms.reduce((total, term) => total + value(term), 0);
  return 7 * sum((term) => rarity(term) * match(term)) / sum(rarity) + 2 * text.toLowerCase().includes(typed);
}

// The Javadoc's indexes set these, and then call this function.
var typeSearchIndex = [], memberSearchIndex = [];

// Lists the types and members of the name that is searched for, such as dirichlet or Run.fork.
function updateSearchResults() {
  const query = typed.replace(/\(.*/, "");
  const links = [];
  for (const {p: pack, c: owner, l: label, u: anchor} of [...typeSearchIndex, ...memberSearchIndex]) {
    const name = owner ? `${owner}.${label}` : label;
    if (!pack || !`.${name}`.replace(/\(.*/, "").toLowerCase().endsWith(`.${query}`)) continue;
    const link = document.createElement("a");
    link.href = `javadoc/${pack.replaceAll(".", "/")}/${owner || label}.html${owner ? `#${anchor || label}` : ""}`;
    link.textContent = name;
    links.push(link);
  }
  const heading = Object.assign(document.createElement("h2"), {textContent: "In the Javadoc"});
  const list = document.createElement("p");
  list.append(...links);
  document.getElementById("javadoc-results").replaceChildren(...(links.length ? [heading, list] : []));
}
