//! The meaning of column titles, as forms and learning platforms write them.

use super::folding::normalize_text;

/// The role of a column, inferred from its title.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnRole {
    /// A column titled just "Name", in any language. It holds the full name, or the part that no
    /// other column has.
    Name,
    /// A column whose title says that it holds the student's full name.
    FullName,
    /// A name that may be the student's.
    OtherName,
    FamilyName,
    GivenName,
    StudentNumber,
    Email,
    /// A number that may be the student's.
    Id,
    UserName,
    Time,
    /// The model answer provided by the lecturer.
    RightAnswer,
    /// The student's answer to a question.
    Answer,
    /// A column about another person, a group, or the submission itself.
    Unrelated,
    Unknown,
}

// Titles are compared in lower case, without accents and separators.
const NAME: &[&str] = &["name", "names", "nom", "nombre", "nome", "naam", "名字"];
const FULL_NAME: &[&str] = &[
    "fullname",
    "yourname",
    "studentname",
    "studentsname",
    "nameofstudent",
    "nameofthestudent",
    "participantname",
    "respondentname",
    "learnername",
    "firstandlastname",
    "vorundnachname",
    "vollstandigername",
    "nomcomplet",
    "nombrecompleto",
    "姓名",
    "氏名",
    "全名",
    "的名字",
];
const PERSON: &[&str] =
    &["student", "participant", "respondent", "learner", "学生", "學生", "提交者", "提交人"];
const FAMILY_NAME: &[&str] = &[
    "lastname",
    "surname",
    "familyname",
    "nachname",
    "familienname",
    "nomdefamille",
    "apellido",
    "cognome",
    "姓氏",
];
const GIVEN_NAME: &[&str] = &["firstname", "givenname", "forename", "vorname", "prenom"];
const USER_NAME: &[&str] = &[
    "username",
    "userid",
    "login",
    "netid",
    "benutzername",
    "anmeldename",
    "用户名",
    "用戶名",
    "使用者名稱",
    "账号",
    "帐号",
    "帳號",
    "賬號",
];
const STUDENT_NUMBER: &[&str] = &[
    "matrik",
    "matric",
    "matrn",
    "studentid",
    "studentno",
    "studentnum",
    "idnumber",
    "sisuserid",
    "orgdefinedid",
    "学号",
    "學號",
    "学籍",
    "學籍",
    "学生编号",
    "學生編號",
    "学生证",
    "學生證",
    "学工号",
];
const EMAIL: &[&str] = &["email", "mailad", "邮箱", "邮件", "郵箱", "郵件", "電郵", "信箱"];
const TIME: &[&str] = &["timestamp", "zeitstempel", "duration", "时间", "時間", "日期"];
const RIGHT_ANSWER: &[&str] = &[
    "rightanswer",
    "correctanswer",
    "richtigeantwort",
    "正确答案",
    "标准答案",
    "参考答案",
    "正確答案",
    "標準答案",
    "參考答案",
];
const ANSWER: &[&str] = &[
    "link", "url", "answer", "solution", "response", "antwort", "链接", "連結", "答案", "解答",
    "作答",
];
/// Words for a submission. Its number differs between the attempts of one student.
const SUBMISSION: &[&str] = &[
    "response",
    "respondent",
    "submission",
    "collector",
    "record",
    "receipt",
    "entry",
    "serial",
    "session",
    "question",
    "row",
];
/// Columns that forms add, or whose numbers are not student numbers.
const METADATA: &[&str] = &[
    "phone",
    "mobile",
    "ipaddress",
    "language",
    "status",
    "score",
    "序号",
    "序號",
    "答卷",
    "来源",
    "來源",
    "来自",
    "班级",
    "班級",
    "小组",
    "小組",
    "组别",
    "組別",
    "课程",
    "課程",
    "手机",
    "手機",
    "电话",
    "電話",
];
/// Words in column titles that refer to someone other than the student.
const OTHER_PEOPLE: &[&str] = &[
    "teacher",
    "tutor",
    "instructor",
    "lecturer",
    "grader",
    "partner",
    "teammate",
    "教师",
    "老师",
    "助教",
    "组长",
    "队友",
    "教師",
    "老師",
    "組長",
    "隊友",
];
/// Words for other things that have names or numbers, such as groups and courses.
const THINGS: &[&str] = &[
    "group",
    "team",
    "course",
    "class",
    "section",
    "file",
    "quiz",
    "test",
    "assignment",
    "project",
    "school",
    "task",
    "exercise",
    "attempt",
    "form",
    "gruppe",
    "kurs",
    "datei",
];

impl ColumnRole {
    pub fn from_title(title: &str) -> Self {
        let folded = normalize_text(title);
        let words: Vec<&str> =
            folded.split(|c: char| !c.is_alphabetic()).filter(|it| !it.is_empty()).collect();
        let joined = words.concat();
        let is = |all: &[&str]| all.contains(&joined.as_str());
        let has = |all: &[&str]| all.iter().any(|part| joined.contains(part));
        let has_word = |all: &[&str]| all.iter().any(|word| words.contains(word));
        let is_thing = THINGS.iter().any(|thing| words.iter().any(|word| word.starts_with(thing)));
        let is_numbered = joined.ends_with("id") || has_word(&["id", "number", "no"]);
        match () {
            () if is(RIGHT_ANSWER) => Self::RightAnswer,
            () if has(OTHER_PEOPLE) => Self::Unrelated,
            () if is(NAME) => Self::Name,
            () if has(FULL_NAME) || has(FAMILY_NAME) && has(GIVEN_NAME) => Self::FullName,
            () if has(FAMILY_NAME) || is(&["姓"]) => Self::FamilyName,
            () if has(GIVEN_NAME) || is(&["名"]) => Self::GivenName,
            () if is(PERSON) => Self::FullName,
            () if has(STUDENT_NUMBER) => Self::StudentNumber,
            () if has(EMAIL) || has_word(&["mail"]) => Self::Email,
            () if is_thing || has(METADATA) => Self::Unrelated,
            () if has(USER_NAME) || is(&["user", "benutzer"]) => Self::UserName,
            () if words.first() == Some(&"name") => Self::Name,
            () if has_word(NAME) || joined.ends_with("name") => Self::OtherName,
            () if is_numbered && has(SUBMISSION) => Self::Unrelated,
            () if has_word(&["id", "number"]) => Self::Id,
            () if has(TIME) || has_word(&["time", "date"]) => Self::Time,
            () if has(ANSWER) => Self::Answer,
            () => Self::Unknown,
        }
    }

    /// True if the column identifies the student.
    pub fn identifies_student(self) -> bool {
        !matches!(
            self,
            Self::Time | Self::RightAnswer | Self::Answer | Self::Unrelated | Self::Unknown
        )
    }
}

/// Returns the columns that together hold the student's name, from left to right.
pub fn name_columns(titles: &[(usize, ColumnRole)]) -> Vec<usize> {
    use ColumnRole::{FamilyName, FullName, GivenName, Name, OtherName};
    const PREFERENCE: [&[ColumnRole]; 8] = [
        &[FamilyName, GivenName],
        &[FullName],
        &[FamilyName, Name],
        &[GivenName, Name],
        &[Name],
        &[OtherName],
        &[FamilyName],
        &[GivenName],
    ];
    let column = |wanted: &ColumnRole| Some(titles.iter().find(|(_, title)| title == wanted)?.0);
    let all = |wanted: &&[ColumnRole]| wanted.iter().map(column).collect::<Option<Vec<_>>>();
    let mut columns = PREFERENCE.iter().find_map(all).unwrap_or_default();
    columns.sort_unstable();
    columns
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_columns_are_those_of_the_student() {
        for (titles, expected) in [
            ("Group name,Course name,Student name", &[2][..]),
            ("Teacher's name,Student ID,Username,Name", &[3]),
            ("Filename,What is your name? (as in the course list)", &[1]),
            ("Student,ID,SIS User ID,Section", &[0]),
            ("Last Name,First Name,Username,Full name", &[0, 1]),
            ("team_name,first_name,lastName", &[1, 2]),
            ("Gruppenname,Name,Vorname", &[1, 2]),
            ("Prénom,Nom,Nom du groupe", &[0, 1]),
            ("班级名称,用户名,教师姓名,1、您的姓名：", &[3]),
            ("排名,姓氏,名字", &[1, 2]),
            ("学号,姓,名", &[1, 2]),
            ("Timestamp,Email Address,Team name", &[]),
        ] {
            let read: Vec<_> = titles.split(',').map(ColumnRole::from_title).enumerate().collect();
            assert_eq!(name_columns(&read), expected, "{titles}");
        }
    }
}
