package channel

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"sync"
	"time"

	"gongzhi/internal/notify"
)

// FileSMS appends text messages to a file as JSON Lines, for an external sender to pick up, because SMS gateways
// differ from place to place.
type FileSMS struct {
	path string
	now  func() time.Time
	mu   sync.Mutex
}

// NewFileSMS makes a channel that appends to a file.
func NewFileSMS(path string, now func() time.Time) *FileSMS { return &FileSMS{path: path, now: now} }

type smsLine struct {
	ID    string    `json:"id"`
	At    time.Time `json:"at"`
	Phone string    `json:"phone"`
	Text  string    `json:"text"`
}

// Station implements notify.Sender: all parcels have the same destination key and form one group, as there is one file.
func (*FileSMS) Station(notify.Parcel) string { return "file" }

// Send appends a line for each parcel to the file and syncs it. It returns the same error, or nil, for all parcels.
func (s *FileSMS) Send(_ context.Context, parcels []notify.Parcel) []error {
	text, err := encodeSMSLines(parcels, s.now())
	if err != nil {
		return slices.Repeat([]error{err}, len(parcels))
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	f, err := os.OpenFile(s.path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if errors.Is(err, os.ErrNotExist) {
		return slices.Repeat([]error{missingFolderError{}}, len(parcels))
	}
	if err != nil {
		return slices.Repeat([]error{errors.New("短信文件无法打开")}, len(parcels))
	}

	_, err = f.Write(text)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return slices.Repeat([]error{errors.New("短信文件无法写入")}, len(parcels))
	}
	return make([]error, len(parcels))
}

func encodeSMSLines(parcels []notify.Parcel, now time.Time) (text []byte, _ error) {
	for _, p := range parcels {
		one, err := json.Marshal(smsLine{ID: p.ID, At: now, Phone: p.Choice.Phone, Text: p.Short()})
		if err != nil {
			return nil, errors.New("短信生成失败")
		}
		text = append(append(text, one...), '\n')
	}
	return text, nil
}
