"""Opens an empty page in Qt WebEngine. QTWEBENGINE_REMOTE_DEBUGGING names the port of its DevTools protocol."""
import sys

from PyQt5.QtCore import QBuffer, QSocketNotifier, Qt, QUrl
from PyQt5.QtTest import QTest
from PyQt5.QtWebEngineWidgets import QWebEnginePage, QWebEngineProfile, QWebEngineView
from PyQt5.QtWidgets import QApplication

app = QApplication(["drill"])
profile = QWebEngineProfile()  # A profile without a name keeps nothing on the disk.
view = QWebEngineView()
view.setPage(QWebEnginePage(profile, view))
view.resize(1280, 844)
view.load(QUrl("about:blank"))
view.show()


def obey():
    """Answers a line of input with a line of output. In Qt, the protocol's own command for keys never answers."""
    command = sys.stdin.readline().strip()
    if command == "enter":
        QTest.keyClick(view.focusProxy(), Qt.Key_Return)
        print(flush=True)
    elif command == "screenshot":
        picture = QBuffer()
        view.grab().save(picture, "PNG")
        print(bytes(picture.data().toBase64()).decode(), flush=True)
    else:
        app.quit()


requests = QSocketNotifier(0, QSocketNotifier.Read)
requests.activated.connect(obey)
app.exec()
