package projection

import (
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// NoticeRow is a notice: a public announcement made by a case, or by the import of a district's list of community work.
// While it is public, every official may read it, even without access to the case (see readableNotices).
type NoticeRow struct {
	CaseNumber    string `gorm:"primaryKey"`
	ID            string `gorm:"primaryKey"`
	Seq           int64
	District      string
	Version       string
	Published     int64
	UntilDay      string
	ObjectionsDay string
	Search        string
	Body          string
}

func (NoticeRow) TableName() string { return NoticesTable }

// NewNoticeRow returns the row of a notice, whose search text has no identity numbers.
func NewNoticeRow(number, id string, seq int64, n record.Notice) (NoticeRow, error) {
	body, err := db.Encode(n)
	shown := n.Masked()
	return NoticeRow{
		CaseNumber:    number,
		ID:            id,
		Seq:           seq,
		District:      n.District,
		Version:       n.Version,
		Published:     db.Micros(n.From),
		UntilDay:      n.Until,
		ObjectionsDay: n.Objections,
		Search:        SearchText(shown.Title, shown.Text),
		Body:          body,
	}, err
}
