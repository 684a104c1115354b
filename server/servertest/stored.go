package servertest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/catalog"
	"gongzhi/procedure/consent"
	"gongzhi/rules"
	"gongzhi/store"
)

// RollFile is a roll of two owners.
const RollFile = "编号,楼栋,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码\n" +
	"1-1-101,1,住宅,80.00,登记簿,示例-业主甲,990101********0015\n1-1-102,1,住宅,80.00,登记簿,示例-业主乙,990101********0028\n"

// Certificate is the result of an official platform.
const Certificate = `{"platform":"市业主电子投票平台","document":"示 1 号","file":"p1",` +
	`"totals":{"counting":"owner","all":{"heads":12,"area":96000},"yes":{"heads":9,"area":72000},"no":{"heads":0,"area":0},"abstain":{"heads":0,"area":0},"signed":{"heads":0,"area":0}}}`

// RollForm is a form with the file of a roll.
func RollForm(t *testing.T, name string, content []byte, fields map[string]string) (body []byte, contentType string) {
	t.Helper()
	var b bytes.Buffer
	m := multipart.NewWriter(&b)
	part, err := m.CreateFormFile("file", name)
	require.NoError(t, err)
	_, err = part.Write(content)
	require.NoError(t, err)
	for field, value := range fields {
		require.NoError(t, m.WriteField(field, value))
	}
	require.NoError(t, m.Close())
	return b.Bytes(), m.FormDataContentType()
}

// Roll uploads a roll file with form fields.
func (c *Client) Roll(path, name string, content []byte, fields map[string]string) *httptest.ResponseRecorder {
	form, kind := RollForm(c.T, name, content, fields)
	return c.Do(http.MethodPost, path, form, "Content-Type", kind)
}

// PollNumber is the case number of the sample vote.
const PollNumber = "XW-BJ-2026-001"

// Stored is a World whose cases are read from the real store. The engine is fake.
type Stored struct {
	*World
	Store  *store.Store
	events int64 // of the case of the vote
}

// fileVote puts the case of the vote into the record.
func fileVote(ctx context.Context, s *store.Store) error {
	filing, err := filed()
	if err != nil {
		return err
	}
	started := procedure.NewEvent(procedure.CaseStarted, Monday, filing.Initiator, "", procedure.Started{Filing: filing, Title: "听雨花园外墙改造"})
	started.Case, started.Seq = PollNumber, 1
	_, err = s.Append(ctx, PollNumber, []procedure.Event{started})
	return err
}

// Monday is the World's case time, 21 September 2026.
var Monday = time.Date(2026, 9, 21, 10, 0, 0, 0, calendar.Zone)

// filed is the filing of the vote.
func filed() (procedure.Filing, error) {
	by := procedure.Actor{User: "director", Name: "示例-郑八", Unit: "0101", Role: procedure.CommunityDirector}
	f := procedure.Filing{Case: PollNumber, Kind: consent.Kind, Version: 1, District: "XW", Initiator: by, Pack: consent.PackID, Clock: procedure.RealClock(), Figures: map[string]int64{}}
	form := consent.Form{LegalKind: consent.Owners278, Estate: "听雨花园", Title: "外墙改造", Question: "是否同意？", Rule: "cc278.special",
		Counting: rules.ByOwner, Silent: rules.SilentAbsent, Proposer: consent.ByResidents, Effect: "预算 60 万元，从维修资金列支。"}
	facts, err := form.Facts(by, 0)
	if err != nil {
		return f, err
	}
	facts.Host = "槐荫社区居民委员会"
	if f.Facts, err = json.Marshal(facts); err != nil {
		return f, err
	}
	pack, err := rules.Load(consent.PackID)
	for key, figure := range pack.Figures {
		f.Figures[key] = figure.Value
	}
	return f, err
}

// onStore is the reading half of the store, with the one question that it answers only for a moment.
type onStore struct {
	*store.Reader
	now func() time.Time
}

func (r onStore) NextDue(ctx context.Context) (time.Time, bool, error) {
	return r.Reader.NextDue(ctx, r.now())
}

// NewStored returns a Stored in which the case of a vote is filed.
func NewStored(t *testing.T, change ...func(*Config)) *Stored {
	t.Helper()
	v := &Stored{events: 1}
	v.World = New(t, append([]func(*Config){func(o *Config) {
		f := o.Reader.(*Fake)
		// The database tells by its own clock when a ballot came. So the machine has the time of the machine, and cases have theirs.
		f.Now = time.Now()
		f.Clock = procedure.Clock{Since: f.Now, At: Monday, Speed: 1}
		v.Store = f.Store
		o.Reader, o.Drafts = onStore{v.Store.Reader(), func() time.Time { return o.Clock().Case(o.Now()) }}, v.Store
		o.Catalog, o.Intakes, o.PublicURL = catalog.All, catalog.Intakes(nil), "https://vote.example"
	}}, change...)...)
	for id, kind := range map[string]string{"p1": "image/jpeg", "t1": "text/plain"} {
		v.Uploads(id, kind, "director")
	}
	return v
}

// Uploads adds an attachment uploaded by a user.
func (v *Stored) Uploads(id, kind, by string) {
	v.T.Helper()
	v.Uploaded(record.Attachment{ID: id, Name: "票.jpg", Type: kind, Size: 6, SHA256: "sha", By: by, At: Monday})
	v.Blobs["sha"] = []byte("内容")
}

// Later advances case time, also for the database. Sessions do not age.
func (v *Stored) Later(d time.Duration) {
	defer v.Lock()()
	v.Clock.At = v.Clock.At.Add(d)
}

// Happens appends an event to the vote's case.
func (v *Stored) Happens(kind procedure.EventType, payload any) {
	v.T.Helper()
	v.events++
	e := procedure.NewEvent(kind, Monday, procedure.SystemEngine, "", payload)
	e.Case, e.Seq = PollNumber, v.events
	_, err := v.Store.Append(v.T.Context(), PollNumber, []procedure.Event{e})
	require.NoError(v.T, err)
}

// Awaits opens a task of a stage for the director, and returns its id.
func (v *Stored) Awaits(stage procedure.Stage) string {
	v.T.Helper()
	id := fmt.Sprintf("%s.%d", PollNumber, v.events+1)
	v.Happens(procedure.TaskOpened, procedure.Opened{Task: id, Stage: stage.Name, Title: stage.Title, Does: stage.Does, Round: 1, Options: stage.Options,
		Holder: procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector, RoleName: procedure.CommunityDirector.Title()}})
	return id
}
