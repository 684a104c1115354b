package store

import (
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
)

// readEnded returns the ids of the closed tasks among those that some messages are about.
func readEnded(tx *gorm.DB, messages []notify.Message) (map[string]bool, error) {
	var tasks []string
	for _, m := range messages {
		if m.Task != "" {
			tasks = append(tasks, m.Task)
		}
	}
	ended := map[string]bool{}
	if len(tasks) == 0 {
		return ended, nil
	}
	var closed []string
	if err := fresh(tx).Table(tasksTable).Where("id IN ? AND NOT open", tasks).Pluck("id", &closed).Error; err != nil {
		return nil, fmt.Errorf("read which tasks have closed: %w", err)
	}
	for _, id := range closed {
		ended[id] = true
	}
	return ended, nil
}
