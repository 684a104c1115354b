// Runs before the modules of every page. It says so if the browser is too old, and otherwise loads the functions that the browser lacks.
// Even Internet Explorer must be able to run this file, so it has no newer syntax.
// biome-ignore-all lint/complexity/useArrowFunction: see above
(function () {
  var script = document.currentScript;
  var root = document.getElementById("root");
  var isConsole = root.getAttribute("data-console") !== null;

  // Chromium 86 and Firefox 78 are the first versions with replaceChildren. The other pages need less: allSettled came with Chromium 76.
  var isSupported = isConsole ? "replaceChildren" in root : "Promise" in window && "allSettled" in Promise;

  // A browser with ES2024 loads nothing. The type check refuses functions that are newer than "lib" in tsconfig.json.
  var isRecent = [].at && [].toSorted && Object.hasOwn && Object.groupBy && Promise.withResolvers;

  if (!isSupported) {
    document.getElementById("waiting").style.display = "none";
    document.getElementById("too-old").style.display = "block";
  }
  // The console does not start without its root. The other pages still try, and hide the notice if they succeed.
  if (!isSupported && isConsole) {
    root.parentNode.removeChild(root);
    return;
  }
  if (!isRecent && script) {
    // Unlike an appended script, a written one runs before the modules.
    document.write('<script src="'.concat(script.src.replace(/[^/]*$/, script.dataset.polyfills), '"></script>'));
  }
})();
