package notifystore

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/store"
)

// deliverySalts keep the ids of deliveries unique across restores. A message's source is a case number and a sequence
// number, which a restored database reaches again, and mail servers, robots and the workplace app drop a message whose
// id they have seen.
type deliverySalts struct {
	restore string            // the position of the last restore; empty: there was none
	cases   map[string]string // random ids, by number
}

func readDeliverySalts(tx *gorm.DB, messages []notify.Message) (salts deliverySalts, err error) {
	if err := tx.Raw("SELECT COALESCE(CAST(max(place) AS TEXT), '') FROM restores").
		Scan(&salts.restore).Error; err != nil {
		return salts, fmt.Errorf("read the last restore: %w", err)
	}
	salts.cases, err = store.ReadCaseUIDs(tx, caseNumbers(messages))
	return salts, err
}

// deriveID computes a delivery's id from the salts, its message's source, its recipient and its channel.
func (s deliverySalts) deriveID(d notify.Delivery) string {
	source := d.Message.Source
	// a message about a task may be dropped before it is sent: see repeatsShared
	if d.Channel == notify.InApp || d.Task == "" {
		source = d.Message.SharedSource()
	}
	return notify.DeliveryID(s.restore+s.cases[d.Case]+source, d.Person.User, d.Channel)
}
