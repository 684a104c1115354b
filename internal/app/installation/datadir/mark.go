package datadir

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/durable"
)

// markFile marks a data folder that was moved to a cluster. Programs refuse such a folder.
const markFile = "moved.json"

// Mark is the content of markFile.
type Mark struct {
	Note string    `json:"note"` // for an operator who opens the file
	ID   string    `json:"id"`   // the target has it in the setting move.id
	To   string    `json:"to"`   // the database, without credentials
	At   time.Time `json:"at"`
	AsIs bool      `json:"as_is"` // the folder failed verification, and the operator accepted that
	Done bool      `json:"done"`
}

// WayBack is the format of the instructions for undoing a move. Its argument is the path of the mark.
const WayBack = "要退回单机：先停下集群的全部 server 和 worker，再删除 %s。搬迁以后在集群上办的事不会回来"

// MarkPath returns the path of the file that marks the data folder dir as moved to a cluster.
func MarkPath(dir string) string { return filepath.Join(dir, markFile) }

// ReadMark reads the file that marks dir as moved to a cluster. It returns the zero Mark if there is no such file.
func ReadMark(dir string) (m Mark, _ error) {
	text, err := os.ReadFile(MarkPath(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return m, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &m)
	}
	if err != nil || m.ID == "" {
		return m, errors.Join(
			fmt.Errorf("这个目录有搬到集群的标记，但是读不出来。"+WayBack+"（move.marked）", MarkPath(dir)), err,
		)
	}
	return m, nil
}

// Write atomically stores m in dir, with the standard Note. The file is readable by all, because root may run the move.
func (m Mark) Write(dir string) error {
	m.Note = "这个目录的数据已经搬到集群，程序不再使用它。" + fmt.Sprintf(WayBack, "这个文件")
	text, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	if err := durable.WriteFile(MarkPath(dir), append(text, '\n'), 0o644); err != nil {
		return err
	}
	return os.Chmod(MarkPath(dir), 0o644) // whatever the umask is
}

// CheckNotMoved refuses a data folder that was moved to a cluster, or whose move was interrupted.
func CheckNotMoved(dir string) error {
	if _, err := os.Lstat(MarkPath(dir)); err != nil {
		return nil // whatever else is wrong with the folder shows when it is opened
	}
	m, err := ReadMark(dir)
	if err != nil {
		return err
	}
	return m.Refusal(dir)
}

// Refusal returns the error which says that the folder was moved to a cluster, or is being moved, and how to undo that.
func (m Mark) Refusal(dir string) error {
	state := "已在 %s 搬到集群（%s），请用 gongzhi-server 和 gongzhi-worker。"
	if !m.Done {
		state = "在 %s 开始搬到集群（%s），还没有搬完，请用原来的设置再执行一次 gongzhi move。"
	}
	return fmt.Errorf("数据目录 %s "+state+WayBack+"（move.marked）", dir,
		m.At.In(calendar.Zone).Format("2006-01-02 15:04"), m.To, MarkPath(dir))
}
