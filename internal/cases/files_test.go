package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This test follows promises 14 and 21: private fields have their readers, and a right ends with its post.

func TestWhoReadsAFileOfACase(t *testing.T) {
	t.Parallel()
	plain := record.Attachment{Field: "amount"}
	private := record.Attachment{Field: "phone"}
	ballot := record.Attachment{Ballot: true}
	for _, c := range []struct {
		name  string
		file  record.Attachment // which wang has uploaded
		user  string
		moved bool // wang has changed his post since
		reads bool
	}{
		{"whoever sees the case reads a plain file", plain, "zhao", false, true},
		{"the stage that checks a private field reads its file", private, "li", false, true},
		{"the applicant reads it", private, "sun", false, true},
		{"another post does not", private, "zhao", false, false},
		{"its uploader does", private, "wang", false, true},
		{"he does not once he has changed his post", private, "wang", true, false},
		{"the scan of a ballot is not for those who see the case", ballot, "li", false, false},
		{"its uploader reads it", ballot, "wang", false, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.Grant.UI = []byte(`{"only":{"phone":["review"]}}`)
			w.Appoint("wang", "street", procedure.StreetParty)
			if c.moved {
				w.Dismiss("wang")
				w.Appoint("wang", "street", procedure.StreetCounsel)
			}
			c.file.Case = casestest.GrantNumber
			c.file.By = "wang"
			c.file.Unit = "street"
			c.file.At = w.Case.StartedAt

			err := w.service.CheckFileAccess(w.As(t, c.user), c.file)

			if c.reads {
				assert.NoError(t, err)
			} else {
				assert.ErrorIs(t, err, procedure.ErrNotFound)
			}
		})
	}
}
