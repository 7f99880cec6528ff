// The words that registries use in their tables. To add one, write it into the row with its meaning.
//
// Case, accents and punctuation do not matter. In Latin letters, a word is also recognised when its end is
// missing (from four letters on: "regist") or when one or two letters follow it ("surnames"). If a word has
// several meanings, write more words of its context: "estado" and "estado civil".
// Words are also found when they run together. So write a compound apart, or "Stand" would be short for "Standesamt".
//
// The languages of a row are English, French, Spanish, Portuguese, Arabic, Thai, Bengali, Vietnamese, Filipino,
// Swahili, Indonesian, German, Italian, Russian, Turkish, Hindi and Chinese, in this order. The last six have only the
// words of civil registers.

#include "tables/text/vocabulary.h"

namespace symbolon::office {

const std::string_view kColumnTable = R"(
# Whose it is. A word for a party of a marriage also tells the sex, unless it ends with a number.
mother: mother, mère, madre, mamá, mãe, et de, y de, e de, أم, والدة, มารดา, แม่, মাতা, মাতার, মা, মায়ের, mẹ, ina, mama, ibu,
  mutter, мать, матери, anne adı, माता, 母亲
father: father, père, padre, papá, pai, fils de, fille de, hijo de, hija de, hijo a de, filho de, filha de, filho a de, fils fille de, filho filha de,
  hijo hija de, أب, والد, บิดา, พ่อ, পিতা, পিতার, বাবা, বাবার, cha, bố, ama, baba, ayah, bapak,
  vater, vaters, отец, отца, पिता, 父亲
party_1: husband, groom, bridegroom, spouse 1, party 1, partner 1, époux, mari, conjoint 1, époux 1,
  esposo, marido, novio,
  contrayente 1, cónyuge 1, noivo, cônjuge 1, زوج, สามี, বর, বরের, স্বামী, স্বামীর, chồng, lalaking ikakasal, mume,
  bwana harusi, suami, ehe mann, ehe manns, ehe mannes, sposo, marito, мужа, жениха, 男方
party_2: wife, bride, spouse 2, party 2, partner 2, épouse, conjoint 2, époux 2,
  esposa, novia, contrayente 2, cónyuge 2, noiva,
  cônjuge 2, زوجة, ภรรยา, ภริยา, কনে, কনের, স্ত্রী, স্ত্রীর, vợ, babaeng ikakasal, mke, bibi harusi, istri,
  ehe frau, sposa, moglie, жены, невесты, 女方
spouse: spouse, conjoint, cónyuge, cônjuge, คู่สมรส, asawa, mwenzi, pasangan
somebody_else: informant, declarant, witness, doctor, midwife, grandfather, grandmother, guardian, registrar, officer,
  déclarant, témoin, médecin, sage femme, tuteur, officier, declarante, informante, testigo, médico, partera,
  abuelo, abuela, tutor, oficial, testemunha, avô, avó, avós, شاهد, مبلغ, جد, جدة, ผู้แจ้ง, พยาน, সাক্ষী, তথ্যদাতা,
  người khai, người đi đăng ký, người làm chứng, saksi, shahidi, mtoa taarifa, pelapor

# Attributes that a few words name.
birth_date: dob, d o b, f nacimiento, f nac, f n, birthday, birthdate, ddn, fdn, tgl lahir
birth_place: pob, birthplace, naturalidad, naturalidade, জন্মস্থান
birth_type: multiple birth, plurality, kind and order of birth, type et rang de naissance, tipo y orden del parto,
  tipo de parto, ลักษณะและลำดับการเกิด, loại và thứ tự sinh, uri at ayos ng kapanganakan, نوع الولادة وترتيبها,
  জন্মের ধরন ও ক্রম
birth_order: anak ke, con thứ
registration_number: brn, crn, lrn, serial no, serial number, n de orden, no de orden, n d ordre, no d ordre,
  numéro d ordre, assento n, n ordem, no ordem, n de ordem, no de ordem, termo n, matrícula
registration_office: place of registration, lieu d enregistrement, lieu d inscription, lugar de inscripción,
  lugar de registro, local de registo, nơi đăng ký, mahali pa usajili, tempat pencatatan, bureau d état civil,
  centre d état civil, standes amt, орган загс, 登记机关
marital_status: marital status, civil status, état civil, état matrimonial, situation matrimoniale, estado civil,
  الحالة الاجتماعية, สถานภาพการสมรส, বৈবাহিক অবস্থা, tình trạng hôn nhân, katayuang sibil, hali ya ndoa,
  status perkawinan, familien stand, stato civile, семейное положение, medeni hali, 婚姻状况
personal_number: personal number, id number, id no, id card, identity card, national id, identity number, nid, nin,
  psn, numéro personnel, nni, cni, carte d identité, número personal, número pessoal,
  dni, curp, cui, nuip, rut, run, cédula,
  cedula de identidad, cédula de ciudadanía, c c, c i, ci, carné de identidad, documento de identidad, doc identidad,
  documento de identificación, documento de identificação, cpf, b i, bi, bilhete de identidade, cartão de cidadão,
  الرقم الشخصي, الرقم القومي, الرقم الوطني, رقم الهوية, เลขประจำตัวประชาชน, เลขประจำตัว, ব্যক্তিগত নম্বর,
  জাতীয় পরিচয়পত্র, এনআইডি, số định danh cá nhân, cccd, cmnd, personal na numero, kitambulisho, nik,
  codice fiscale, kimlik no, t c kimlik no, 身份证号, 身份证号码, 公民身份号码
document_number: pcn, passport, passeport, pasaporte, passaporte, hộ chiếu, pasipoti, paspor
replaces_document_number: replaces, replaces document, replaces passport, replaces card, replaced document,
  replaced passport, replaced card, previous document, previous passport, previous card, previous id card, old document,
  old passport, old card, old id card, former document, former passport, prev passport, prior passport,
  remplace le document, remplace le passeport, ancien passeport, ancien document, ancienne carte, passeport précédent,
  document précédent, précédent passeport, sustituye a, pasaporte anterior, documento anterior, substitui,
  passaporte anterior, الجواز السابق, جواز السفر السابق, หนังสือเดินทางเล่มเดิม, পূর্ববর্তী পাসপোর্ট, hộ chiếu cũ,
  dating pasaporte, pasipoti ya zamani, paspor lama
issuing_country: issuing country, country of issue, pays de délivrance, país de expedición, país emisor,
  بلد الإصدار, ประเทศที่ออกเอกสาร, প্রদানকারী দেশ, nước cấp, bansang nagbigay
issuing_authority: issuing authority, authority, autorité de délivrance, autorité, autoridad expedidora, autoridad,
  جهة الإصدار, หน่วยงานที่ออกเอกสาร, প্রদানকারী কর্তৃপক্ষ, cơ quan cấp, awtoridad na nagbigay
individual_number: individual
case_number: case, dossier, caso
status_kind: status, statut, estatuto
granting_country: country of asylum, pays d asile, país de asilo
granted_date: granted
former_habitual_residence: former residence, former habitual residence
legal_basis: base légale, base legal
mandate: mandat, mandato
mrz: mrz
dg1_hash: dg 1
dg2_hash: dg 2
sod_hash: sod

# What happened.
birth: birth, born, naissance, né, née, nacimiento, nac, nacido, nacida, nació, nascimento, nascido, nascida, nasceu,
  ميلاد, ولادة, ازدياد, เกิด, জন্ম, জন্মের, sinh, kapanganakan, ipinanganak, isinilang, kuzaliwa, kelahiran, lahir,
  geburt, geburts, geboren, nascita, рождения, doğum, जन्म, 出生
death: death, died, deceased on, d o d, dod, décès, décédé, mort, defunción, fallecimiento, muerte, def, falleció,
  fallecido el, fallecida el, fallecido a el, óbito, falecimento, faleceu, falecido em, falecida em, falecido a em,
  وفاة, ตาย, เสียชีวิต, মৃত্যু, মৃত্যুর, chết, khai tử, kamatayan, kifo, kufa, kematian, meninggal,
  sterbe, todes, gestorben am, decesso, morte, смерти, ölüm, मृत्यु, 死亡
marriage: marriage, wedding, mariage, matrimonio, casamento, زواج, สมรส, বিবাহ, বিবাহের, kết hôn, kasal, ndoa,
  perkawinan, nikah, ehe schließung, брака, заключения брака, evlenme, विवाह, 结婚
registration: registration, reg, registered, register, registry, entry, record, certificate, enregistrement,
  déclaration, inscription, registre, acte, certificat, enregistré, déclaré le, dressé, registro, inscripción, acta,
  asiento, certificado, partida, registrado, inscrito el, inscrita el, inscrito a el, registo, assento, certidão,
  registado, termo, lavrado, قيد, تسجيل, จดทะเบียน, ทะเบียน, নিবন্ধন, নিবন্ধনের, সনদ, đăng ký, giấy khai sinh,
  rehistro, pagrehistro, usajili, cheti, cheti cha, pencatatan, pendaftaran, daftar, akta,
  beurkundung, beurkundungs, urkunden, eintrag, eintrags, atto, registrazione, регистрации, записи,
  актовой записи, акта, kayıt, tescil, पंजीकरण, 登记
issue: issue, issued, délivrance, délivré, expedición, emisión, emissão, إصدار, ออกเอกสาร, ออกบัตร, প্রদান, প্রদানের,
  cấp, pagbigay, kutolewa, penerbitan, terbit
expiry: expiry, expires, expiration, valid until, valid to, valable jusqu au, caducidad, vencimiento, válido hasta,
  validade, انتهاء, صالحة حتى, หมดอายุ, ใช้ได้ถึง, মেয়াদ, মেয়াদ শেষ, hết hạn, có giá trị đến, may bisa hanggang,
  berlaku hingga
resident: residence, resident, résidence, domicile, residencia, domicilio, residência, محل الإقامة, ถิ่นที่อยู่,
  বাসস্থান, cư trú, tirahan, makazi, domisili
document: document, documento, وثيقة, เอกสาร, দলিল, দলিলের, giấy tờ, dokumento, hati, dokumen

# What it is.
family_name: family name, surname, last name, lastname, maiden name, nom de famille, nom de naissance,
  nom patronymique, patronyme, apellido, apellido paterno, ap paterno, ap materno, paterno, materno,
  apellido materno, primer apellido, segundo apellido, apelido, sobrenome, اسم العائلة, لقب, كنية, ชื่อสกุล, นามสกุล,
  สกุล, বংশনাম, পদবি, họ, apelyido, jina la ukoo, jina la familia, nama keluarga, marga,
  familien name, nach name, cognome, фамилия, soyadı, उपनाम
given_name: given name, given, first name, firstname, first, forename, other names, christian names, prénom,
  prenombre, primer nombre, nombre de pila, nombres de pila, prenome, primeiro nome, nome próprio, nomes próprios,
  nome s próprio s, الاسم الأول, الاسم الشخصي, ชื่อตัว, ชื่อจริง, tên, chữ đệm và tên, unang pangalan,
  jina la kwanza, nama depan, vorname, имя
middle_name: middle name, middle, deuxième prénom, deuxième nom, segundo nombre, nome do meio, الاسم الأوسط, ชื่อกลาง,
  মধ্যনাম, tên đệm, chữ đệm, gitnang pangalan, jina la kati, nama tengah, отчество
name_suffix: suffix, name suffix, suffixe du nom, sufijo del nombre, لاحقة الاسم, คำต่อท้ายชื่อ, নামের প্রত্যয়,
  hậu tố tên, hulapi ng pangalan
name: name, full name, name and surname, surname and given names, surname and other names, nom, nom complet,
  nom et prénom, nom et prénoms, noms et prénoms, nom s et prénom s, prénom et nom, prénoms et nom, prénom s et nom,
  nombre, nombres, nombre completo, nombres y apellidos, nombre y apellido, nombre y apellidos,
  nombre s y apellido s, apellido y nombre, apellido s y nombre s, apellidos y nombres, nome, nome completo,
  nome e apelido, nome e apelidos, nome e sobrenome, اسم, الاسم الكامل, ชื่อ, নাম, নামের, পূর্ণ নাম, họ và tên,
  họ tên, họ chữ đệm tên, pangalan, buong pangalan, jina, majina, jina kamili, nama, nama lengkap, nama penuh,
  registered name, nombre del registrado,
  nome do registrado, nome da registrada, nome do a registrado a, nome do registado, cognome e nome, nome e cognome,
  фио, ф и о, фамилия имя отчество, adı, adı soyadı, ad soyad, नाम, 姓名
after: after, after marriage, après le mariage, tras el matrimonio
sex: sex, gender, m f, f m, h m, m h, sexe, genre, sexo, género, جنس, เพศ, লিঙ্গ, giới tính, kasarian, jinsia, jinsi,
  jenis kelamin, kelamin, jantina, geschlecht, sesso, пол, cinsiyet, लिंग, 性别
nationality: nationality, citizenship, nationalité, nacionalidad, ciudadanía, nacionalidade, cidadania, جنسية,
  สัญชาติ, জাতীয়তা, নাগরিকত্ব, quốc tịch, nasyonalidad, pagkamamamayan, uraia, utaifa, kewarganegaraan, warga negara,
  staats angehörigkeit, cittadinanza, гражданство, uyruğu, राष्ट्रीयता, 国籍
date: date, day, jour, dte, fecha, fec, día, data, dt, تاريخ, วันที่, วัน, วันเดือนปี, วัน เดือน ปี, তারিখ, ngày,
  ngày tháng năm, petsa, tarehe, tanggal, tgl, tarikh, datum, дата, tarih, तिथि, तारीख, दिनांक, 日期
country: country, pays, país, بلد, دولة, ประเทศ, দেশ, nước, quốc gia, bansa, nchi, negara
subdivision: subdivision, province, county, district, region, state, department, governorate, dept, département,
  région, departamento, dpto, provincia, entidad, entidad federativa, distrito, región, estado, região, محافظة,
  ولاية, จังหวัด, জেলা, জেলার, tỉnh, lalawigan, probinsya, kaunti, mkoa, wilaya, provinsi, kabupaten
place: place, town, city, village, lieu, ville, commune, localité, lugar, ciudad, localidad, municipio, concelho, local,
  localidade, município, مكان, محل, مدينة, สถานที่, স্থান, nơi, lungsod, mahali, mji, tempat, kota,
  ort, luogo, comune, città, место, yeri, स्थान, 地点, 地
office: office, union, ward, bureau, mairie, centre, oficina, oficialía, municipalidad, conservatória, cartório,
  مكتب, สำนัก, কার্যালয়, tanggapan, ofisi, kantor
number: number, no, num, nr, n, n o, numéro, número, رقم, เลขที่, เลข, หมายเลข, নম্বর, নং, số, numero, nambari, namba,
  nomor, nummer, номер, numarası, संख्या, 编号
type: type, kind, tipo, نوع, ประเภท, ধরন, loại, uri, aina, jenis
order: order, rank, rang, ordre, orden, ordem, ترتيب, ลำดับ, ক্রম, thứ tự, ayos, urutan
month: month, mois, mes, شهر, เดือน, মাস, tháng, buwan, mwezi, bulan
year: year, année, año, anio, ano, سنة, ปี, সাল, বছর, năm, taon, mwaka, tahun
book: book, volume, tome, libro, tomo, folio, livro, سجل, สมุด, বই, quyển, aklat, kitabu, buku
estimated: estimated, approximate, estimée, estimada, aproximada
latin: en, english, latin, roman, romanized, anglais, inglés, inglês, อังกฤษ, ইংরেজি, الإنجليزية

# Without a meaning of their own.
nothing: 1, 2, 3, er, 256, sha, of, the, in, on, at, and, or, for, s, to, code, iso, line, full, complete, maiden,
  native, original, bn, th, ar, vi, dd, mm, yyyy, ddmmyyyy, jj, aaaa, de, del, de la, du, des, d, l, le, la, les, el,
  los, las, en el, y, et, da, do, dos, das, e, a, o, à, em, no dia, ที่, การ, ของ, รหัส, ও, và, của, ng, sa, na, ya,
  wa, pa, dan, child, infant, newborn, baby, enfant, nouveau né, niño, niña, hijo, inscrito, recién nacido, criança,
  مولود, طفل, เด็ก, শিশু, শিশুর, trẻ, người được khai sinh, bata, mtoto, anak, bayi, deceased, défunt, difunto,
  fallecido, falecido, متوفى, ผู้ตาย, মৃত, người chết, namatay, marehemu, holder, titulaire, titular,
  der, kindes, di, della, dell, ребёнка, का, की, बच्चे
)";

const std::string_view kCellTable = R"(
none: not recorded, not given, not provided, not declared, not specified, no data, no father, no name, non dénommé,
  non dénommée, non communiqué, sans objet, se ignora, no declarado, no declarada, no aplica, no registra,
  sin dato, sin información, não informado, não informada, não declarado, incógnito, অজানা, জানা নেই, unknown, not known, not stated, inconnu, inconnue, non renseigné, non déclaré,
  desconocido, desconocida, sin datos, no consta, ignorado, desconhecido, desconhecida, não consta, غير معروف,
  مجهول, لا يوجد, ไม่ทราบ, ไม่ปรากฏ, অজ্ঞাত, không rõ, hindi alam, haijulikani, tidak diketahui
# These may be a name, initials or a code, too.
perhaps_none: n a, s d, s i, s n, n d, n n, nn, n k, null, na, nan, nat, none, nil, undefined, missing, blank, empty, unk,
  xx, xxx, xxxx, fnu, lnu, nmn, not available, not applicable, unspecified, no especificado, ไม่ระบุ, unnamed, unbekannt, onbekend, ignoto, неизвестно,
  néant, aucun, ninguno, nenhum, ไม่มี, không có, wala,
  hakuna, tidak ada
total: total, totals, grand total, subtotal, sub total, sum, count, totaux, total général, sous total, somme, suma,
  totales, total general, soma, totais, total geral, مجموع, إجمالي, รวม, รวมทั้งหมด, รวมทั้งสิ้น, মোট, সর্বমোট, tổng, tổng cộng,
  tổng số, kabuuan, jumla, jumlah
M: male, man, boy, masc, homme, masculin, garçon, hombre, varón, masculino, niño, homem, menino, ذكر, ชาย, ช, পুরুষ, ছেলে,
  nam, lalaki, mwanamume, mwanaume, mvulana, wa kiume, kiume, me, laki laki, laki, pria, lelaki,
  männlich, maschio, maschile, мужской, муж, erkek, पुरुष, 男
F: female, woman, girl, fem, femme, féminin, fille, mujer, femenino, niña, feminino, mulher, menina, أنثى, หญิง, ญ, মহিলা,
  নারী, মেয়ে, nữ, babae, mwanamke, msichana, wa kike, kike, ke, perempuan, wanita, hembra,
  weiblich, femmina, femminile, женский, жен, kadın, kız, महिला, स्त्री, 女
X: unspecified, undetermined, indeterminate, unknown, other, intersex, non précisé, indéterminé, autre, inconnu,
  no especificado, indeterminado, otro, desconocido, outro, ignorado, غير محدد, ไม่ระบุ, ไม่ทราบ, অনির্দিষ্ট, অন্যান্য,
  অজ্ঞাত, không xác định, hindi tinukoy, haijulikani, tidak diketahui

# Nationalities that do not begin like the name of the country.
XXA: stateless, apatride, apátrida, عديم الجنسية, ไร้สัญชาติ, রাষ্ট্রহীন, không quốc tịch, walang estado
XXB: refugee, réfugié, réfugiée, refugiado, refugiada, لاجئ, ผู้ลี้ภัย, শরণার্থী, người tị nạn
CHN: chinese, chinois, chinoise, chino
CIV: ivorian, ivoirien, ivoirienne
DEU: german, allemand, allemande, alemán, alemana
DOM: dominican, dominicano, dominicana
ESP: spanish, espagnol, espagnole
GBR: british, britannique, británico, británica
KEN: mkenya
MMR: burmese
MOZ: mozambican, moçambicano, moçambicana
NER: nigérien, nigérienne
NGA: nigerian, nigérian, nigériane
PHL: filipino, filipina
THA: thai
TZA: mtanzania
UGA: mganda
USA: american, américain, américaine, estadounidense
yes: y, yes, 1, true, oui, sí, sim, نعم, ใช่, হ্যাঁ, có, oo, ndiyo, ya, tak
no: n, no, 0, false, non, não, لا, ไม่, ไม่ใช่, না, không, hindi, hapana, tidak, nie
exact_date: exact, actual, known, verified, documented, exacte, exacta, exata
# An expiry date may say this instead.
no_end: lifelong, life long, lifetime, life time, life, for life, permanent, perpetual, indefinite, unlimited, never,
  no expiry, no expiry date, no expiration, non expiring, never expires, does not expire, illimité, illimitée, à vie,
  permanente, indefinido, indefinida, no caduca, sin vencimiento, vitalicio, vitalícia, unbefristet, бессрочно, دائم, دائمة,
  مدى الحياة, ตลอดชีพ, ตลอดชีวิต, আজীবন, không thời hạn, vô thời hạn, habambuhay, seumur hidup, 长期, 永久

# Statuses, for a guess. A person always confirms it.
is_valid: valid, active, in force, issued, registered, ok, valide, actif, en vigueur, válido, válida, vigente, activo, activa,
  ativo, ativa, ساري, صالح, ปกติ, ใช้ได้, বৈধ, hợp lệ, còn hiệu lực, may bisa, halali, aktif, berlaku
is_suspended: suspended, blocked, on hold, suspendu, bloqué, suspendido, suspendida, bloqueado, suspenso, suspensa, معلق,
  موقوف, ระงับ, স্থগিত, tạm đình chỉ, suspendido, imesimamishwa, ditangguhkan
is_revoked: revoked, cancelled, canceled, void, annulled, invalid, stolen, lost, withdrawn, révoqué, annulé, volé, perdu,
  revocado, anulado, anulada, cancelado, cancelada, robado, extraviado, revogado, roubado, ملغى, مسروق, مفقود, ยกเลิก,
  เพิกถอน, สูญหาย, বাতিল, đã hủy, bị mất, kanselado, imefutwa, imeibiwa, dibatalkan, dicabut, hilang,
  anulowany
# A person is offered a suspension for these. A job's guess goes by the rows above.
is_lost: lost, stolen, lost or stolen, lost stolen, reported lost, reported stolen, perdu, perdue, volé, volée, égaré, perdido,
  perdida, extraviado, extraviada, robado, robada, roubado, roubada, furtado, مفقود, مسروق, ضائع, สูญหาย, ถูกขโมย, হারানো,
  bị mất, bị đánh cắp, nawala, ninakaw, imepotea, imeibiwa, hilang, dicuri
is_draft: draft, pending, rejected, brouillon, en attente, rejeté, borrador, pendiente, rechazado, rascunho, pendente,
  مسودة, ร่าง, খসড়া, bản nháp, rasimu, draf

# Tokens.
single: single, single birth, simple, unique, único, única, célibataire, soltero, soltera, solteiro, solteira,
  مفردة, أعزب, عزباء, เดี่ยว, โสด, একক, অবিবাহিত, sinh đơn, độc thân, isahan, tunggal, ledig, celibe, nubile
twin: twin, twins, gémellaire, jumeau, jumelle, jumeaux, gemelo, gemela, gemelar, gêmeo, توأم, แฝด, แฝดสอง, যমজ,
  sinh đôi, kambal, pacha, kembar
triplet: triplet, triplets, triple, triplé, trillizo, ثلاثة توائم, แฝดสาม, ত্রয়ী, sinh ba
quadruplet: quadruplet, quadruple, cuádruple, แฝดสี่, চতুষ্টয়ী, sinh bốn
married: married, marié, mariée, casado, casada, متزوج, متزوجة, สมรส, বিবাহিত, đã kết hôn, may asawa, kawin,
  verheiratet, coniugato, coniugata
widowed: widowed, widow, widower, veuf, veuve, viudo, viuda, viúvo, viúva, أرمل, أرملة, หม้าย, góa, balo,
  verwitwet, vedovo, vedova
divorced: divorced, divorcé, divorcée, divorciado, divorciada, مطلق, مطلقة, หย่า, ly hôn, cerai,
  geschieden, divorziato, divorziata
separated: separated, séparé, séparée, separado, separada, ly thân, hiwalay
health_facility: hospital, clinic, health centre, hôpital, centre de santé, centro de salud, โรงพยาบาล, bệnh viện
residence: home, house, domicile, domicilio, casa, บ้าน, nhà, bahay, nyumbani, rumah
civil: civil, civile, sibil
religious: religious, church, religieux, religieuse, religioso
customary: customary, traditional, coutumier, coutumière, consuetudinario
refugee: ref
asylum_seeker: asy, asr
stateless: sta
temporary_protection: tmp
other: oth
conv_1951: 1951
conv_1954: 1954
oau_1969: oau 1969, oau
declaration: declared, déclaré, declarado
)";

// Words that only one of the languages has in the names of columns.
const std::string_view kLanguageTable = R"(
en: birth, born, surname, forename, forenames, names, gender, registration, registered, death, dob
fr: nom, prénom, prénoms, naissance, sexe, acte, décès, père, mère, lieu, enregistrement
es: apellido, apellidos, nombre, nombres, fecha, nacimiento, inscripción, defunción, padre, madre
pt: nome, nomes, apelido, apelidos, sobrenome, nascimento, registo, assento, mãe, pai, óbito
ar: اسم, تاريخ, ميلاد, ولادة, جنس, رقم
th: ชื่อ, ชื่อสกุล, นามสกุล, เพศ, วันเกิด, สัญชาติ, วันที่จดทะเบียน
vi: ngày, sinh, giới, tên
fil: pangalan, apelyido, kasarian, petsa, kapanganakan
sw: jina, majina, tarehe, jinsia, jinsi, kuzaliwa
id: nama, tanggal, tgl, lahir, kelamin, nomor
de: geschlecht, geburtsdatum, vorname, vornamen, familienname, nachname
tr: cinsiyet, cinsiyeti, doğum, tarihi, soyadı
)";

}  // namespace symbolon::office
