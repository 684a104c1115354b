// Posts the fragment of a scoring link, and takes it out of the address bar.
function enter() {
  var link = location.hash.slice(1);
  if (link) {
    history.replaceState(null, "", location.pathname);
    document.getElementById("link").value = link;
    document.getElementById("enter").submit();
  }
}
addEventListener("hashchange", enter);
enter();
