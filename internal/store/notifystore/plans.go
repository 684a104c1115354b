package notifystore

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/peoplestore"
)

type planRow struct {
	Area string `gorm:"primaryKey"`
	Body string
}

func (planRow) TableName() string { return "notify_plans" }

// NotifyPlans returns, by area, the channels that the area has chosen for each kind of message.
func (r *Reader) NotifyPlans(ctx context.Context) (notify.Plans, error) {
	return readPlans(r.db.Read(ctx))
}

func readPlans(tx *gorm.DB) (_ notify.Plans, err error) {
	var rows []planRow
	if err := tx.Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the channels of the areas: %w", err)
	}
	plans := notify.Plans{}
	for _, row := range rows {
		if plans[row.Area], err = db.Decode[notify.Plan](row.Body); err != nil {
			return nil, err
		}
	}
	return plans, nil
}

// SaveNotifyPlan sets an area's channels for some kinds of message, and audits the change. A default route is not
// stored, so that later releases can update it.
func (s *Store) SaveNotifyPlan(ctx context.Context, area string, routes notify.Plan) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := store.LockDeclaredClaims(tx); err != nil {
			return err
		}

		if err := peoplestore.LockAdmins(tx); err != nil { // two changes wait for each other
			return err
		}

		plans, err := readPlans(tx)
		if err != nil {
			return err
		}
		old, plan := plans.At(area), notify.Plan{}

		e := record.AuditEntry{
			Kind:  record.AuditTemplate,
			What:  "修改通知渠道",
			Thing: "channels",
			Name:  "各种消息的渠道",
			Area:  area,
		}

		for _, k := range notify.Kinds() {
			route, given := routes[k]
			if !given {
				route = old.Route(k)
			}
			if route != notify.DefaultRoute(k) {
				plan[k] = route
			}
			e.Changes = store.AppendChange(e.Changes, k.Title(), routeAuditText(old.Route(k)), routeAuditText(route))
		}

		if len(e.Changes) == 0 {
			return nil
		}
		body, err := db.Encode(plan)
		if err != nil {
			return err
		}
		if err := db.Replace(tx, "area").Create(&planRow{area, body}).Error; err != nil {
			return fmt.Errorf("save the channels of the area: %w", err)
		}

		return store.Audit(tx, e)
	})
}

func routeAuditText(r notify.Route) string {
	words := []string{notify.InApp.Title()}
	if r.Workplace {
		words = append(words, notify.Workplace.Title())
	}
	if r.Mail {
		words = append(words, notify.Mail.Title())
	}
	switch r.SMS {
	case notify.SMSAlways:
		words = append(words, "短信")
	case notify.SMSFallback:
		words = append(words, "没有别的渠道时发短信")
	}
	return strings.Join(words, "、")
}

// Recipients returns, by login, the notification preferences of some users, with the addresses of their
// accounts filled in.
func (r *Reader) Recipients(ctx context.Context, users []string) (map[string]notify.Choice, error) {
	return r.readChoicesWithContacts(r.db.Read(ctx), users)
}

func (r *Reader) readChoicesWithContacts(tx *gorm.DB, users []string) (map[string]notify.Choice, error) {
	if len(users) == 0 {
		return nil, nil
	}

	docs, err := readChoices(tx, users)
	if err != nil {
		return nil, err
	}
	contacts, err := r.people.ContactsIn(tx, users)
	if err != nil {
		return nil, err
	}

	all := make(map[string]notify.Choice, len(docs))
	for user, doc := range docs {
		c, err := r.decryptChoice(user, doc)
		if err != nil {
			return nil, err
		}
		all[user] = c.WithContact(contacts[user])
	}

	return all, nil
}

// readPlansByUnit returns, by unit code, the channel plan of each unit that the messages address, or nil if
// no area has a plan.
func readPlansByUnit(tx *gorm.DB, messages []notify.Message) (map[string]notify.Plan, error) {
	plans, err := readPlans(tx)
	if err != nil || len(plans) == 0 {
		return nil, err
	}
	codes := db.Map(messages, func(m notify.Message) string { return m.To.Unit })
	var units []struct{ Code, Path string }
	if err := tx.Table("units").Select("code, path").Where("code IN ?", codes).Scan(&units).Error; err != nil {
		return nil, fmt.Errorf("read the units of the messages: %w", err)
	}
	byUnit := map[string]notify.Plan{}
	for _, u := range units {
		byUnit[u.Code] = plans.At(u.Path)
	}
	return byUnit, nil
}
