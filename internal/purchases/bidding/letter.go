package bidding

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// Letter is a question or a formal challenge that a supplier writes to the buyer about a purchase (来函).
type Letter struct {
	ID       string
	Case     string // the purchase's number
	Supplier Supplier
	About    purchases.LetterAbout
	Points   string
	At       time.Time // the time of arrival, by the database's clock
}

// Key returns the id of the command that files the letter as a case. No API request can use this id, so a
// letter is filed once.
func (l Letter) Key() string { return "letter." + l.ID }

// Content returns the letter in the form that a procedure reads.
func (l Letter) Content() purchases.Letter {
	return purchases.Letter{
		Case:     l.Case,
		By:       l.Supplier.Name,
		Code:     l.Supplier.Code,
		Received: calendar.DateOf(l.At),
		At:       l.At,
		About:    l.About,
		Points:   l.Points,
	}
}

// MaxLetters is how many letters a supplier may write about one purchase.
const MaxLetters = 20

// Check validates a letter and sets its id from its content and enclosures, so that sending it twice is idempotent.
func (l Letter) Check(enclosed ...File) (Letter, error) {
	if !slices.Contains(purchases.LetterAbouts, l.About) {
		return l, procedure.Errorf(procedure.Invalid, CodeLetter, "请选择来函类型。")
	}

	n := utf8.RuneCountInString(l.Points)
	if n == 0 || n > maxStatement || !utf8.ValidString(l.Points) ||
		slices.ContainsFunc([]rune(l.Points), isForbiddenControl) {
		return l, procedure.Errorf(procedure.Invalid, CodeLetter, "请写明事项和理由，最多 %d 个字。", maxStatement)
	}

	content := fmt.Appendf(nil, "%q %q %q %q", l.Case, l.Supplier.ID, l.About, l.Points)
	for _, f := range enclosed {
		content = fmt.Appendf(content, " %q %s", f.Name, f.SHA256)
	}
	sum := sha256.Sum256(content)
	l.ID = hex.EncodeToString(sum[:16])
	return l, nil
}

// WithNextID returns the letter with another id, derived from its own, so that the same content counts as a new letter.
func (l Letter) WithNextID() Letter {
	sum := sha256.Sum256([]byte(l.ID))
	l.ID = hex.EncodeToString(sum[:16])
	return l
}
