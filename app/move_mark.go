package app

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"gongzhi/calendar"
)

// markFile is the file that keeps programs off a data folder whose content is in a cluster.
const markFile = "moved.json"

// moveMark is the content of markFile.
type moveMark struct {
	Note string    `json:"note"` // for whoever opens the file
	ID   string    `json:"id"`   // the target has it in moveSetting
	To   string    `json:"to"`   // the database, without credentials
	At   time.Time `json:"at"`
	AsIs bool      `json:"as_is"` // the folder had faults, which the operator accepted
	Done bool      `json:"done"`
}

const wayBack = "要退回单机：先停下集群的全部 server 和 worker，再删除 %s。搬迁以后在集群上办的事不会回来"

func markPath(dir string) string { return filepath.Join(dir, markFile) }

// readMark returns the zero value for a folder that has no mark.
func readMark(dir string) (m moveMark, _ error) {
	text, err := os.ReadFile(markPath(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return m, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &m)
	}
	if err != nil || m.ID == "" {
		return m, errors.Join(fmt.Errorf("这个目录有搬到集群的标记，但是读不出来。"+wayBack+"（move.marked）", markPath(dir)), err)
	}
	return m, nil
}

// write replaces the mark atomically. Everybody who can enter the folder may read it: the move may be run by root.
func (m moveMark) write(dir string) error {
	m.Note = "这个目录的数据已经搬到集群，程序不再使用它。" + fmt.Sprintf(wayBack, "这个文件")
	text, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	f, err := os.Create(markPath(dir) + ".new")
	if err != nil {
		return err
	}
	_, err = f.Write(append(text, '\n'))
	if err := errors.Join(err, f.Chmod(0o644), f.Sync(), f.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(f.Name(), markPath(dir)), syncFolderOf(f.Name()))
}

// CheckNotMoved refuses a data folder that was moved to a cluster, or whose move was interrupted.
func CheckNotMoved(dir string) error {
	if _, err := os.Lstat(markPath(dir)); err != nil {
		return nil // whatever else is wrong with the folder shows when it is opened
	}
	m, err := readMark(dir)
	if err != nil {
		return err
	}
	return m.refusal(dir)
}

func (m moveMark) refusal(dir string) error {
	state := "已在 %s 搬到集群（%s），请用 gongzhi-server 和 gongzhi-worker。"
	if !m.Done {
		state = "在 %s 开始搬到集群（%s），还没有搬完，请用原来的设置再执行一次 gongzhi move。"
	}
	return fmt.Errorf("数据目录 %s "+state+wayBack+"（move.marked）", dir, m.At.In(calendar.Zone).Format("2006-01-02 15:04"), m.To, markPath(dir))
}
